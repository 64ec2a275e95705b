// Draws the state that the command serves. Others write its texts, so they enter the page only as textContent.
const EVERY = 500;
const DETAILS_EVERY = 5000; // The details of a Component cost requests to the cluster.
const REST = 4; // After a slow answer, it waits this many times as long, so that the command does not need a whole core.
const LOST = "The command that serves this page is not responding. Start it again, and open the address that it prints.";

const byId = (id) => document.getElementById(id);
const clock = (time) => new Date(time).toLocaleTimeString("en-GB");
const TITLE = document.title;
const EMPTY = { source: "", loading: true, problems: [], objects: [], found: 0, tones: {}, events: [], calls: null };
const NO_DETAILS = {
  edits: { items: [], note: "Comparing the objects with their manifests…" },
  history: { items: [], note: "Reading the history…" },
};
let [state, details] = [EMPTY, NO_DETAILS];
let view = {}; // What the address asks for: a filter, and a Component as NAMESPACE/NAME.
let linkToFocus = null; // The address of a link that gets the focus when it is drawn.
const wakers = new Set();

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

function objectRow(object) {
  const made = row(
    object.tone,
    ["quiet", object.kind],
    ["name", object.name],
    ["quiet", [object.place, object.revision].filter(Boolean).join(", ")],
    ["phase", [object.phase, object.words].filter(Boolean).join(", ")],
    ["message", object.message],
  );
  made.append(...object.advice.map((advice) => adviceElement("p", advice)));
  if (object.link) {
    made.children[1].replaceWith(Object.assign(element("a", "name", object.name), { href: object.link }));
  }
  made.style.setProperty("--depth", object.depth);
  made.ariaLevel = object.depth + 1;
  return made;
}

function eventRow(event) {
  return row(
    event.type === "Warning" ? "bad" : "busy",
    ["quiet", clock(event.time)],
    ["", `${event.kind} ${event.name} ${event.place}`],
    ["tone", event.reason],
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
  if (state.found || state.problems.length) return "";
  if (state.loading) return "Reading the cluster…";
  if (total) return "No object matches the filter.";
  return view.component ? `There is no Component ${view.component}.` : "No objects yet. They appear when you apply them.";
}

function eventsNote() {
  if (state.events.length || state.problems.length) return "";
  if (state.loading) return "Reading the Events…";
  return view.filter ? "No Event matches the filter." : "No recent Events.";
}

function address(parts) {
  return `#${new URLSearchParams(Object.entries(parts).filter(([, value]) => value))}`.replace("%2F", "/");
}

// Sets a text only if it differs, so that it stays selected and a screen reader does not repeat it.
function write(id, text) {
  if (byId(id).textContent !== text) byId(id).textContent = text;
}

function draw() {
  const placed = (item) => ({ ...item, place: state.namespaces > 1 && item.namespace ? `in ${item.namespace}` : "" });
  const count = (name) => state.tones[name] ?? 0;
  const total = Object.values(state.tones).reduce((sum, some) => sum + some, 0);
  const counted = (name, words) => (count(name) ? `, ${count(name)} ${words}` : "");
  const remarks = counted("bad", "failed") + counted("warn", "failing") + (state.loading ? ", still loading" : "");
  const linked = ({ component, ...object }) => ({ ...object, link: component && component !== view.component && address({ component }) });
  const focused = linkToFocus ?? document.activeElement.closest("#objects a")?.href;
  document.title = view.component ? `Component ${view.component}` : TITLE;
  write("title", document.title);
  write("source", state.source && `Cluster at ${state.source}`);
  write("summary", total ? `${count("good")} of ${total} ready${remarks}` : "");
  write("note", note(total));
  write("events-note", eventsNote());
  document.body.classList.toggle("one-component", Boolean(view.component));
  for (const part of document.querySelectorAll("#back, .detail")) part.hidden = !view.component;
  byId("cloud").hidden = !state.calls || Boolean(view.component);
  for (const [part, make] of [["edits", editRow], ["history", revisionRow]]) {
    fill(part, details[part].items, make);
    write(`${part}-note`, details[part].note);
  }
  fill("edits-advice", details.edits.advice ?? [], (advice) => adviceElement("li", advice));
  fill("bar", ["good", "busy", "leaving", "warn", "bad", "idle"].map((name) => [name, count(name)]), share);
  fill("problems", state.problems, (text) => element("li", "", text));
  fill("objects", state.objects.map(placed).map(linked), objectRow);
  fill("events", state.events.map(placed), eventRow);
  fill("calls", (state.calls ?? []).filter((call) => byId("reads").checked || call.method !== "GET"), callRow);
  // A row that changes or moves loses the focus.
  if (focused) [...byId("objects").querySelectorAll("a")].find((link) => link.href === focused)?.focus();
  if (!state.loading) linkToFocus = null;
}

function read(path, query, timeout) {
  return fetch(`${path}?${new URLSearchParams(query)}`, { signal: AbortSignal.timeout(timeout) })
    .then((answer) => answer.json())
    .catch(() => null);
}

async function refreshState(asked) {
  const fresh = await read("state", asked, 15000);
  if (asked.component !== view.component) return;
  const next = fresh ?? { ...state, problems: [LOST] };
  document.body.classList.toggle("lost", !fresh);
  if (JSON.stringify(next) !== JSON.stringify(state)) {
    state = next;
    draw();
  }
}

async function refreshDetails({ component }) {
  if (!component || document.hidden) return;
  const fresh = await read("details", { component }, 120000);
  if (component !== view.component) return;
  const unknown = { items: [], note: "Unknown, because the command did not respond." };
  details = fresh ?? { edits: unknown, history: unknown };
  draw();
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
  view = { component: query.get("component") ?? "", filter: query.get("filter") ?? "" };
  if (byId("filter").value !== view.filter) byId("filter").value = view.filter;
  if (view.component !== before.component) {
    [state, details] = [{ ...EMPTY, source: state.source }, NO_DETAILS];
    linkToFocus = before.component ? new URL(address({ component: before.component }), location).href : null;
    if (before.component !== undefined) byId("title").focus();
    draw();
  }
  for (const wake of wakers) wake();
}

byId("reads").addEventListener("input", draw);
byId("filter").addEventListener("input", () => {
  history.replaceState(null, "", address({ ...view, filter: byId("filter").value }));
  followAddress();
});
addEventListener("hashchange", followAddress);
followAddress();
poll(refreshState, EVERY, () => view);
poll(refreshDetails, DETAILS_EVERY, () => view.component);
