"""The matcher and the final check, on real renders without a cluster."""

import marshal
from itertools import count
from random import Random  # noqa: TID251 - always with a seed

import pytest

from hooks.component.render import pipeline
from hooks.component.render.generated import keeping
from hooks.component.render.generated.calls import plain_table
from hooks.component.render.generated.check import Effect, Holder, Reason, Stored, find_changes
from hooks.component.render.generated.fields import field_texts, holder_name
from hooks.component.render.process import RenderResult, read_reply
from tests.support.component.password_charts import (
    EDITS,
    HASHED,
    KEY,
    WORD,
    built_from_many_calls,
    json_list,
    keys,
    looked_up,
    loop,
    numbered_secrets,
    parallel_lists,
    secret_for_each_user,
    services,
    text,
    yaml_list,
)
from tests.support.rendering import build_render_job, chart, config_map_template, engine

NOTHING = RenderResult([])
CALL = f"{{{{ {WORD} }}}}"


def render(files, earlier=NOTHING, time_limit=1000.0):
    """Renders with the calls and the Secret of `earlier`. Each reading of the clock takes a second."""
    job = build_render_job(chart(db=files) if isinstance(files, str) else files)
    job.answers["object", "v1", "Secret", "default", "db", ""] = next(iter(earlier.objects), None), ""
    job = job._replace(calls=plain_table(dict(sorted(earlier.generated.calls.items()))), time_limit=time_limit)
    result = read_reply(pipeline.run_job(marshal.dumps(tuple(job)), engine(), clock=count().__next__))
    assert not result.fault
    return result


def by_name(result):
    return {holder_name(obj): field_texts(obj) for obj in result.objects}


def passwords(result):
    fields = ((name[2], path, text) for name, texts in by_name(result).items() for path, text in texts.items())
    return {(name, path): text for name, path, text in fields if path.startswith("/data/") and text != "admin"}


def check(old, new, earlier=None, **facts):
    """Returns the changes. `facts` replace those of each object."""
    before, after = by_name(old), by_name(new)
    holders = [
        Holder(name, after.get(name, {}), before.get(name), before.get(name), is_written=name in before)._replace(
            **facts
        )
        for name in before | after
    ]
    texts = {(*name, path): text for name, fields in after.items() for path, text in fields.items()}
    return find_changes(earlier or Stored(old.generated.calls), new.generated, texts, holders)


def questions(*arguments, **facts):
    return {change.effect for change in check(*arguments, **facts) if change.reason is None}


def results(result):
    return {result.generated.calls[position].result for position in result.generated.placed}


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize("time_limit", [1000, 0])
def test_a_value_stays_with_its_key_and_only_a_slow_chart_may_have_to_ask(edit, time_limit):
    old = render(EDITS[edit][0], time_limit=time_limit)
    new = render(EDITS[edit][1], old, time_limit)
    before, after = passwords(old), passwords(new)
    is_kept = all(
        value == before[key] if key in before else value not in before.values() for key, value in after.items()
    )
    assert is_kept or not time_limit
    assert is_kept != bool(questions(old, new))


def with_user(user, name="db"):
    return keys("password", name=name) + f"  username: {user}\n"


def copied(*names):
    return f"{{{{ $word := {WORD} }}}}\n" + keys(*names, value="$word")


def admin_for_each_service(name):
    files = secret_for_each_user(name)
    return files | {
        "templates/db.yaml": files["templates/db.yaml"].replace("stringData:", "stringData:\n  username: admin")
    }


def with_checksum(template):
    checksum = '"{{ include (print .Template.BasePath "/db.yaml") . | sha256sum }}"'
    return chart(
        db=template, web=f"{{apiVersion: v1, kind: Service, metadata: {{name: a, labels: {{sum: {checksum}}}}}}}"
    )


EQUAL_LINES = text("{{- range 11 }}", CALL, "{{- end }}")
HARMLESS = {
    "further input of a checksum": (with_checksum(keys("a", "b")), with_checksum(keys("a", "b", "c"))),
    "unchanged equal lines": (text(*[CALL] * 4),) * 2,
    "renamed Secret": (keys("password"), keys("password", name="login")),
    "renamed key": (keys("password"), keys("db-password")),
    "renamed user": (with_user("ann"), with_user("bob")),
    "respelled key": (keys("other", "api-key"), keys("API_KEY", "other")),
    "further use": (copied("a"), copied("a", "b")),
    "new line above": (text(f"{CALL} a", f"{CALL} b"), text("# one", f"{CALL} b", "# two", f"{CALL} a")),
    "other host": (text(f"a:{CALL}@db", f"b:{CALL}@db"), text(f"b:{CALL}@pool", f"a:{CALL}@pool")),
    "other option": (text("id={{ uuidv4 }}", CALL), text("log=debug id={{ uuidv4 }}", CALL)),
    "appended equal line": (text(f"key={CALL}"), text(f"key={CALL}", f"key={CALL}")),
    "equal lines in a renamed file": (chart(a=EQUAL_LINES), chart(b=EQUAL_LINES)),
    "appended token": (built_from_many_calls("a"), built_from_many_calls("a", "b")),
    **{
        form.__name__: (form("ann bob"), form("new bob ann"))
        for form in (numbered_secrets, parallel_lists, json_list, yaml_list)
    },
}


@pytest.mark.parametrize("edit", HARMLESS)
def test_an_ordinary_edit_keeps_all_values_without_a_question(edit):
    old = render(HARMLESS[edit][0])
    new = render(HARMLESS[edit][1], old)
    assert results(old) <= results(new)
    assert check(old, new) == []


def tokens(*names):
    return built_from_many_calls("token") + "".join(keys("token", value='include "hex" .', name=name) for name in names)


HARMFUL = {
    "longer password": (keys("a"), keys("a", value="randAlpha 10"), Effect.OTHER_ARGUMENTS),
    "other function": (keys("a"), keys("a", value="uuidv4"), Effect.OVERWRITTEN),
    "other function for a key": (keys("a", value=KEY), keys("a", value='(genCA "a" 9).Key'), Effect.OVERWRITTEN),
    "other service": (services("db"), services("dashboard"), Effect.REPLACED),
    "other numbered service": (services("db1"), services("db2"), Effect.REPLACED),
    "other service of a loop": (admin_for_each_service("db"), admin_for_each_service("dashboard"), Effect.REPLACED),
    "other only key": (loop("a"), loop("b"), Effect.REPLACED),
    "other similar key": (loop("a-key", "b-key"), loop("a-key", "c-key"), Effect.REPLACED),
    "other user": (numbered_secrets("ann bob"), numbered_secrets("ann eve"), Effect.REPLACED),
    "other user in a file": (yaml_list("ann bob"), yaml_list("ann eve"), Effect.REPLACED),
    "one password becomes two": (copied("a", "b"), keys("a", "b"), Effect.DISPLACED),
    "two passwords become one": (keys("a", "b"), copied("a", "b"), Effect.DISPLACED),
    "shifted token": (built_from_many_calls("a"), built_from_many_calls("b", "a"), Effect.OVERWRITTEN),
    "token of another service": (tokens("cache"), tokens("queue"), Effect.MOVED),
    "token in a renamed Secret": (tokens(), tokens().replace("name: db", "name: login"), Effect.REPLACED),
}


@pytest.mark.parametrize("edit", HARMFUL)
def test_an_edit_that_changes_or_moves_a_value_needs_a_confirmation(edit):
    first, second, effect = HARMFUL[edit]
    old = render(first)
    new = render(second, old)
    assert questions(old, new) == questions(old, new, live=None) == {effect}
    assert check(new, render(second, new)) == []


def in_one_loop(*names, value):
    items = " ".join(f'"{name}"' for name in names)
    return f"{{{{- range list {items} }}}}\n" + keys("password", value=value, name="{{ . }} ") + "{{- end }}"


@pytest.mark.parametrize("value", [WORD, HASHED, KEY])
@pytest.mark.parametrize("form", [services, in_one_loop, loop])
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.sweep) for seed in range(1, 8))])
def test_no_value_moves_or_changes_if_the_matcher_pairs_at_random(monkeypatch, form, value, seed):
    random = Random(f"{form.__name__} {value} {seed}")  # noqa: S311 - no secret
    names = ["db", "cache", "queue"]
    running = render(form(*names[:2], value=value))
    known = passwords(running)

    def pair_at_random(layout, *_):
        stored = random.sample(sorted(layout.stored), random.randint(0, len(layout.stored)))
        return dict(zip(layout.new, stored, strict=False))

    monkeypatch.setattr(keeping, "match_calls", pair_at_random)
    for _ in range(40 if seed else 6):
        new = render(form(*random.sample(names, random.randint(1, 3)), value=value), running)
        if not questions(running, new):
            running = new
            known = passwords(new) | known
            assert passwords(new).items() <= known.items()
            assert len(set(known.values())) == len(known)


@pytest.mark.parametrize(("user", "word"), [("DB_#_NAME", "DB_#_PASSWORD"), ("username-#", "password-#")])
def test_a_password_under_a_numbered_key_does_not_pass_to_another_user(user, word):
    def numbered(names):
        lines = f"  {user}: {{{{ $user }}}}\n  {word}: {{{{ randAlpha 9 }}}}\n".replace("#", "{{ $i }}")
        return f'{keys()}{{{{- range $i, $user := splitList " " "{names}" }}}}\n{lines}{{{{- end }}}}'

    def password(result, number):
        return result.objects[0]["stringData"][word.replace("#", str(number))]

    old = render(numbered("ann bob"))
    new = render(numbered("bob"), old)
    assert password(new, 0) != password(old, 0)
    assert password(new, 0) == password(old, 1) or questions(old, new)


@pytest.mark.parametrize("form", [yaml_list, parallel_lists, numbered_secrets])
def test_two_users_cannot_exchange_their_passwords(monkeypatch, form):
    old = render(form("ann bob"))
    monkeypatch.setattr(keeping, "match_calls", lambda layout, *_: {position: position for position in layout.new})
    assert questions(old, render(form("bob ann"), old))


def test_a_user_who_returns_cannot_get_a_new_password(monkeypatch):
    without = render(loop("a"), render(loop("a", "b")))
    assert not questions(without, render(loop("a", "b"), without))
    monkeypatch.setattr(keeping, "match_calls", lambda layout, *_: {position: position for position in layout.active})
    assert questions(without, render(loop("a", "b"), without)) == {Effect.DISPLACED}


@pytest.mark.parametrize(
    ("stored", "facts", "reason", "is_keepable"),
    [
        ({}, {}, None, True),
        ({"has_generated": False}, {}, None, True),
        ({"has_looked_up": False}, {}, None, True),
        ({"has_generated": False, "has_looked_up": False}, {}, Reason.SUPPLIED, False),
        ({"has_generated": False, "has_looked_up": False}, {"is_written": False}, None, True),
        ({"waiver": Reason.BACKUP}, {}, Reason.BACKUP, False),
        ({"waiver": Reason.BACKUP}, {"is_written": False}, None, True),
        ({"waiver": Reason.NEW_KEY}, {}, Reason.NEW_KEY, True),
        ({}, {"is_applied": False}, Reason.NOT_APPLIED, True),
    ],
)
def test_an_existing_value_is_overwritten_only_for_a_reason(stored, facts, reason, is_keepable):
    (change,) = check(render(keys("a", value='"existing"')), render(keys("a")), Stored({}, **stored), **facts)
    assert (change.effect, change.reason) == (Effect.OVERWRITTEN, reason)
    assert change.keepable == ("existing" if is_keepable else "")


@pytest.mark.parametrize("template", [keys("a"), built_from_many_calls("a")], ids=["password", "token"])
def test_another_live_value_is_drift_only_if_the_component_has_written_the_object(template):
    old = render(template)
    live = {"/data/a": "set by hand"}
    assert not questions(old, old, live=live)
    assert questions(old, old, live=live, is_written=False, stored=None) == {Effect.OVERWRITTEN}


def test_an_installation_with_many_calls_renders_once_and_still_guards_its_tokens(monkeypatch):
    renders = []
    render_chart = pipeline.render_chart
    monkeypatch.setattr(pipeline, "render_chart", lambda *args: renders.append(1) or render_chart(*args))

    def template(*names, host="first"):
        return built_from_many_calls(*names).replace("until 20", "until 51") + f"  host: {host}\n"

    old = render(template("a", "b"))
    assert len(renders) == 1
    new = render(template("a", "b", host="second"), old)
    assert len(renders) == 4
    assert (results(new), check(old, new)) == (results(old), [])
    assert questions(old, render(template("b", "a"), old, time_limit=0)) == {Effect.OVERWRITTEN}


@pytest.mark.parametrize("time_limit", [0, 6, 10, 13, 16])
def test_values_stay_while_the_time_for_trials_varies(time_limit):
    template = loop("a", "b", "c", value=HASHED) + keys("plain", name="other")
    template += "---\n" + config_map_template(HASHED)
    first = old = render(template, time_limit=time_limit)
    assert first.generated.imprecise
    for limit in (1000, time_limit, 1000):
        new = render(template, old, limit)
        assert (new.objects, check(old, new)) == (first.objects, [])
        old = new


@pytest.mark.parametrize("limits", [(0, 1000), (1000, 0)])
def test_a_new_user_does_not_get_the_token_that_a_lookup_keeps(limits):
    old = render(looked_up("a", value=HASHED), time_limit=limits[0])
    new = render(looked_up("a", "b", value=HASHED), old, limits[1])
    assert len(set(passwords(new).values())) == 2
    assert check(old, new) == []
