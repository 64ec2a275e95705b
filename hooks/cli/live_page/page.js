// Draws the state that the command serves. Others write its texts, so they enter the page only as textContent.
const EVERY = 500;
const DETAILS_EVERY = 5000; // The details of an object cost requests to the cluster.
const REST = 4; // After a slow answer, it waits this many times as long, so that the command does not need a whole core.
const SCREEN = 30; // About as many rows as fit into a window.
const LOST = "The command that serves this page is not responding. Start it again. If it prints another address, open that.";

const byId = (id) => document.getElementById(id);
const TITLE = document.title;
const EMPTY = {
  source: "",
  loading: true,
  problems: [],
  refusals: "",
  objects: [],
  found: 0,
  tones: {},
  billable: [],
  events: [],
  calls: null,
};
const NO_DETAILS = {
  title: "",
  facts: [],
  why: { items: [], note: "Looking for causes…" },
  edits: { items: [], note: "Comparing the objects with their manifests…" },
  history: { items: [], note: "Reading the history…" },
};
let [state, details] = [EMPTY, NO_DETAILS];
let view = {}; // What the address asks for: a filter, attention, a Component as NAMESPACE/NAME, and the ID of an open object.
let answeredAt = null; // When the command last sent the state.
let linkToFocus = null; // The `subject` of a link that gets the focus when it is drawn.
let openDepth = null; // Groups at this depth or below start folded. It is chosen once, so that rows do not move later.
const foldedByUser = new Map(); // Whether the user has folded or opened a group, by the ID of its owner.
const wakers = new Set();

// Adds the date unless it is today, because a page can stay open for days.
function clock(time) {
  const date = new Date(time);
  const isToday = date.toDateString() === new Date().toDateString();
  return isToday ? date.toLocaleTimeString("en-GB") : date.toLocaleString("en-GB");
}

function asOf(time) {
  return time ? `as of ${clock(time)}` : "";
}

function isNarrowed() {
  return Boolean(view.filter || view.attention);
}

function element(tag, className, textContent = "") {
  return Object.assign(document.createElement(tag), { className, textContent });
}

function row(className, ...cells) {
  const made = element("li", className);
  made.append(...cells.map((cell) => element("span", ...cell)));
  return made;
}

// Keeps the elements of unchanged items, so that selected text stays selected and only changes light up.
function fill(id, items, make) {
  const list = byId(id);
  const old = new Map([...list.children].map((child) => [child.key, child]));
  const wanted = new Set(items.map((item) => {
    const key = JSON.stringify(item);
    const child = old.get(key) ?? Object.assign(make(item), { key });
    old.delete(key);
    return child;
  }));
  for (const child of [...list.children]) if (!wanted.has(child)) child.remove();
  [...wanted].forEach((child, index) => {
    if (list.children[index] !== child) list.insertBefore(child, list.children[index] ?? null);
  });
}

function adviceElement(tag, advice) {
  const made = element(tag, advice.destroysData ? "advice destructive" : "advice", advice.text);
  if (advice.command) made.append(element("code", "", advice.command));
  return made;
}

function factElements({ marks = [], facts = [] }) {
  const texts = facts.map((fact, index) => (index < facts.length - 1 ? `${fact},` : fact));
  return [...marks.map((mark) => element("strong", "mark", mark)), ...texts.map((text) => element("span", "", text))];
}

function objectRow(object) {
  const made = row(
    object.asOf ? `${object.tone} old` : object.tone,
    ["quiet", object.kind],
    ["quiet place", [object.place, object.revision].filter(Boolean).join(", ")],
    ["facts"],
    ["phase", [object.phase, object.words, object.asOf && `old, ${asOf(object.asOf)}`].filter(Boolean).join(", ")],
    ["message", object.message],
  );
  made.append(...object.advice.map((advice) => adviceElement("p", advice)));
  made.querySelector(".facts").append(...factElements(object).flatMap((fact) => [fact, " "]));
  made.classList.toggle("with-facts", Boolean(object.facts || object.marks));
  made.classList.toggle("with-advice", object.advice.length > 0);
  const link = element("a", object.component ? "name component" : "name", object.name);
  const opens = object.component ? { component: object.component } : { object: object.id };
  made.firstChild.after(Object.assign(link, { opens, subject: object.component || object.id }));
  if (object.isGroup) made.append(foldButton(object));
  made.style.setProperty("--depth", object.depth);
  made.ariaLevel = object.depth + 1;
  return made;
}

function foldButton({ id, name, folded }) {
  const button = element("button", "fold");
  Object.assign(button, { group: id, ariaExpanded: !folded, ariaLabel: `Objects of ${name}` });
  button.addEventListener("click", () => {
    foldedByUser.set(id, !folded);
    draw();
    [...byId("objects").querySelectorAll(".fold")].find(({ group }) => group === id)?.focus();
  });
  return button;
}

// Returns the deepest level down to which the tree fits on a screen. The roots are always shown.
function fittingDepth(objects) {
  if (objects.length <= SCREEN) return Infinity;
  let depth = 0;
  while (objects.filter((object) => object.depth <= depth + 1).length <= SCREEN) depth += 1;
  return objects.filter((object) => object.depth === 0).length === 1 ? Math.max(depth, 1) : depth;
}

// Leaves out the members of folded groups. A group with an object that needs attention is open unless the user folds it.
function withoutFolded(objects) {
  if (isNarrowed()) return objects;
  if (!state.loading && state.found && !state.narrowed) openDepth ??= fittingDepth(objects);
  const shown = [];
  for (let index = 0; index < objects.length; index += 1) {
    const object = objects[index];
    let end = index + 1;
    while (objects[end]?.depth > object.depth) end += 1;
    const members = objects.slice(index + 1, end);
    const notable = members.filter((member) => member.tone !== "good").length;
    const startsFolded = !notable && object.depth >= (openDepth ?? Infinity);
    const folded = members.length > 0 && (foldedByUser.get(object.id) ?? startsFolded);
    const mayBeCut = end === objects.length && state.found > objects.length;
    const contents = [`${mayBeCut ? "at least " : ""}${members.length} inside`];
    if (notable) contents.push(`attention needed for ${notable}`);
    const facts = folded ? [...contents, ...(object.facts ?? [])] : object.facts;
    shown.push({ ...object, facts, folded, isGroup: members.length > 0 });
    if (folded) index = end - 1;
  }
  return shown;
}

// The links follow the view without new rows, which would light up as changes.
function updateLinks() {
  for (const link of byId("objects").querySelectorAll("a")) {
    const href = address(link.opens.object ? { ...view, ...link.opens } : link.opens);
    if (link.getAttribute("href") !== href) link.href = href;
    link.ariaCurrent = link.subject === view.object ? "true" : null;
  }
  byId("close").href = address({ ...view, object: "" });
}

function factRow(fact) {
  const made = element("div", "");
  made.append(element("dt", "quiet", fact.label), element("dd", "", fact.value));
  return made;
}

function whyRow(paragraph) {
  const made = element("li", paragraph.headline ? "name" : "", paragraph.text);
  made.append(...paragraph.advice.map((advice) => adviceElement("p", advice)));
  made.style.setProperty("--depth", paragraph.depth);
  return made;
}

function eventRow(event) {
  return row(
    event.since ? "idle past" : event.type === "Warning" ? "bad" : "busy",
    ["quiet", clock(event.time)],
    ["", `${event.kind} ${event.name} ${event.place}`],
    ["tone", [event.reason, event.since].filter(Boolean).join(", ")],
    ["message", event.message],
  );
}

function editRow(edit) {
  return row(edit.drift ? "warn" : "idle", ["name", edit.object], ["", edit.change], ["message", edit.fate]);
}

function revisionRow(revision) {
  return row(
    revision.inUse ? "good" : "idle",
    ["name", `Revision ${revision.revision}`],
    ["quiet", revision.readyAt ? new Date(revision.readyAt).toLocaleString("en-GB") : ""],
    ["tone", revision.inUse ? "in use" : ""],
    ["message", revision.description],
  );
}

function callRow(call) {
  const path = call.path
    .replace(/^.*\/(providers|protocol)\/[^/]+.*?((\/[^/]+){1,3})$/, "…$2")
    .replace(/\b([0-9a-f]{4})[0-9a-f]{20}/g, "$1…");
  const made = row(
    !call.status ? "idle" : call.status < 400 ? "good" : "bad",
    ["quiet", clock(call.time)],
    ["", call.method],
    ["", path],
    ["tone", call.status || "no response"],
  );
  return Object.assign(made, { title: call.path });
}

function share([name, count]) {
  const made = element("span", name);
  made.style.flexGrow = count;
  return made;
}

function note(total) {
  const more = state.found - state.objects.length;
  if (more) return `${more} more objects. Use the filter to find them.`;
  if (state.found) return "";
  if (state.loading) return "Reading the cluster…";
  if (!state.complete) return "Nothing to show, but not all objects can be read.";
  if (state.problems.length) return "";
  if (total && view.filter) return `No object ${view.attention ? "that needs attention " : ""}matches the filter.`;
  if (total) return "Nothing needs attention.";
  return view.component ? `There is no Component ${view.component}.` : "No objects yet. They appear when you apply them.";
}

function eventsNote(shown) {
  if (shown.length) return "";
  if (state.loading) return "Reading the Events…";
  if (!state.eventsComplete) return "The Events cannot be read.";
  if (state.events.length) return "There are only routine Events.";
  return isNarrowed() ? "No Event matches the filter." : "No recent Events.";
}

function summary(total) {
  if (!total) return "";
  const parts = [`${state.ready} of ${total} ready`];
  const { bad = 0, warn = 0, held = 0 } = state.tones;
  if (bad + warn) parts.push(`${bad + warn} with errors`);
  if (held) parts.push(`${held} on hold`);
  if (state.asOf) return `Old, ${asOf(state.asOf)}: ${parts.join(", ")}`;
  if (!state.complete) parts.push(state.loading ? "still loading" : "others unknown");
  return parts.join(", ");
}

function billable() {
  const lines = state.narrowed && state.billable.length ? ["Only the matching objects:", ...state.billable] : state.billable;
  return lines.join("\n").replace(/(\b\d+) /g, "$1\u00a0"); // A number stays with its noun.
}

function address(parts) {
  return `#${new URLSearchParams(Object.entries(parts).filter(([, value]) => value))}`.replaceAll("%2F", "/");
}

// Sets a text only if it differs, so that it stays selected and a screen reader does not repeat it.
function write(id, text) {
  if (byId(id).textContent !== text) byId(id).textContent = text;
}

// Returns what the details are about: the open object, or else the Component of the view.
function subjectOf({ component, object }) {
  return object || component;
}

function placed(item) {
  return { ...item, place: state.namespaces > 1 && item.namespace ? `in ${item.namespace}` : "" };
}

// Names a namespace only if it is not that of the owner.
function placedInTree(objects) {
  const namespaceByDepth = [];
  return objects.map((object) => {
    namespaceByDepth[object.depth] = object.namespace;
    const isImplied = namespaceByDepth[object.depth - 1] === object.namespace;
    return isImplied ? object : placed(object);
  });
}

function draw() {
  const count = (name) => state.tones[name] ?? 0;
  const total = Object.values(state.tones).reduce((sum, some) => sum + some, 0);
  const focused = linkToFocus ?? document.activeElement.closest("#objects a")?.subject;
  const routine = state.events.filter((event) => event.routine).length;
  const events = state.events.filter((event) => byId("routine").checked || !event.routine);
  document.title = view.component ? `Component ${view.component}` : TITLE;
  write("title", document.title);
  write("source", state.source && `Cluster at ${state.source}`);
  write("summary", summary(total));
  write("matches", state.narrowed ? `${state.found} of ${total} match` : "");
  write("refusals", state.refusals);
  write("attention", total ? `Needs attention (${state.attention})` : "Needs attention");
  byId("attention").ariaPressed = Boolean(view.attention);
  byId("attention").classList.toggle("some", state.attention > 0);
  document.body.classList.toggle("lost", Boolean(state.asOf));
  write("events-title", ["Events", asOf(state.eventsAsOf)].filter(Boolean).join(", old, "));
  byId("recent").classList.toggle("old", Boolean(state.eventsAsOf));
  write("note", note(total));
  write("events-note", eventsNote(events));
  write("routine-label", `include ${routine} routine`);
  byId("routine").parentElement.hidden = !routine;
  write("billable", billable());
  document.body.classList.toggle("one-component", Boolean(view.component));
  byId("back").hidden = !view.component;
  for (const part of document.querySelectorAll(".detail")) part.hidden = !view.component || Boolean(view.object);
  byId("details").hidden = !subjectOf(view);
  byId("close").hidden = byId("why-title").hidden = !view.object;
  byId("cloud").hidden = !state.calls || Boolean(subjectOf(view));
  write("details-title", view.object ? details.title || view.object : "Why");
  fill("facts", details.facts, factRow);
  for (const [part, make] of [["why", whyRow], ["edits", editRow], ["history", revisionRow]]) {
    fill(part, details[part].items, make);
    write(`${part}-note`, details[part].note);
  }
  fill("edits-advice", details.edits.advice ?? [], (advice) => adviceElement("li", advice));
  fill("bar", ["good", "busy", "leaving", "held", "warn", "bad", "idle"].map((name) => [name, count(name)]), share);
  fill("problems", state.problems, (text) => element("li", "", text));
  fill("objects", placedInTree(withoutFolded(state.objects)), objectRow);
  updateLinks();
  fill("events", events.map(placed), eventRow);
  fill("calls", (state.calls ?? []).filter((call) => byId("reads").checked || call.method !== "GET"), callRow);
  // A row that changes or moves loses the focus.
  const link = [...byId("objects").querySelectorAll("a")].find(({ subject }) => subject === focused);
  link?.focus({ preventScroll: !linkToFocus });
  if (!state.loading) linkToFocus = null;
}

function read(path, query, timeout) {
  return fetch(`${path}?${new URLSearchParams(query)}`, { signal: AbortSignal.timeout(timeout) })
    .then((answer) => answer.json())
    .catch(() => null);
}

// Returns the last state with everything marked as old, for when the command itself does not respond.
function withoutCommand() {
  const marks = { loading: false, complete: false, eventsComplete: false, problems: [LOST] };
  return {
    ...state,
    ...marks,
    asOf: state.asOf || answeredAt,
    eventsAsOf: state.eventsAsOf || answeredAt,
    objects: state.objects.map((object) => ({ ...object, asOf: object.asOf ?? answeredAt })),
  };
}

async function refreshState(asked) {
  const fresh = await read("state", asked, 15000);
  if (asked.component !== view.component) return;
  if (fresh) answeredAt = Date.now();
  const next = fresh ? { ...fresh, narrowed: Boolean(asked.filter || asked.attention) } : withoutCommand();
  if (JSON.stringify(next) !== JSON.stringify(state)) {
    state = next;
    draw();
    for (const wake of wakers) wake(); // The details follow their row.
  }
}

async function refreshDetails(asked) {
  if (!subjectOf(asked) || state.loading || document.hidden) return;
  const query = { component: asked.component, object: asked.object };
  const fresh = state.problems.includes(LOST) ? null : await read("details", query, 120000);
  if (subjectOf(asked) !== subjectOf(view)) return;
  const unknown = { items: [], note: "Unknown, because the command did not respond." };
  details = fresh ?? { ...NO_DETAILS, why: unknown, edits: unknown, history: unknown };
  draw();
}

// Returns a text that changes whenever the details must be read again.
function detailsVersion() {
  const shown = state.objects.find((object) => (view.object ? object.id : object.component) === subjectOf(view));
  return JSON.stringify([subjectOf(view), state.loading, document.hidden, shown, view.component && state.tones]);
}

// Repeats a request, and does so at once when the part of the view that `subject` returns has changed.
async function poll(refresh, every, subject) {
  for (;;) {
    const [asked, began] = [subject(), performance.now()];
    await refresh(view).catch(reportError);
    const until = performance.now() + Math.min(Math.max(every, REST * (performance.now() - began)), 10 * every);
    while (asked === subject() && performance.now() < until) {
      await new Promise((resolve) => {
        wakers.add(resolve);
        setTimeout(() => { wakers.delete(resolve); resolve(); }, until - performance.now());
      });
    }
  }
}

function followAddress() {
  const [before, query] = [view, new URLSearchParams(location.hash.slice(1))];
  view = Object.fromEntries(["component", "filter", "attention", "object"].map((name) => [name, query.get(name) ?? ""]));
  if (byId("filter").value !== view.filter) byId("filter").value = view.filter;
  if (!view.component) byId("back").href = address({ ...view, object: "" });
  if (view.component !== before.component) {
    [state, details] = [{ ...EMPTY, source: state.source }, NO_DETAILS];
    linkToFocus = before.component || null;
    openDepth = null;
    if (before.component !== undefined) byId("title").focus();
    draw();
  } else if (view.object !== before.object) {
    details = NO_DETAILS;
    linkToFocus = view.object ? null : before.object;
    draw();
    if (view.object) byId("details").focus();
  } else if (view.attention !== before.attention) {
    draw();
  }
  if (view.filter !== before.filter || view.attention !== before.attention) byId("objects").scrollTop = 0;
  updateLinks();
  for (const wake of wakers) wake();
}

byId("reads").addEventListener("input", draw);
byId("routine").addEventListener("input", draw);
// Facts lie above the row's link, so that they can be selected. A plain click still follows the link.
byId("objects").addEventListener("click", ({ target }) => {
  if (target.closest(".facts") && getSelection().isCollapsed) target.closest("li").querySelector("a").click();
});
addEventListener("keydown", (event) => {
  if (event.key === "Escape" && view.object && event.target !== byId("filter")) byId("close").click();
});
byId("filter").addEventListener("input", () => {
  history.replaceState(null, "", address({ ...view, filter: byId("filter").value }));
  followAddress();
});
byId("attention").addEventListener("click", () => {
  location.hash = address({ ...view, attention: view.attention ? "" : "only" });
});
addEventListener("hashchange", followAddress);
document.addEventListener("visibilitychange", followAddress); // A browser slows the timers of a hidden tab.
followAddress();
poll(refreshState, EVERY, () => view);
poll(refreshDetails, DETAILS_EVERY, detailsVersion);
