"""The single rules of the final check of generated values, on tables and texts that no render has made."""

import pytest

from hooks.component.render.generated.calls import GUESSED, OTHER, OWN, Call, GeneratedValues, Place, result_digest
from hooks.component.render.generated.check import Effect, Holder, Reason, Stored, find_changes
from hooks.component.render.generated.layout import Layout
from hooks.component.render.generated.lines import find_changed_data, find_lost_values, has_result
from hooks.component.render.generated.matching import Continuity, find_continuity, match_calls
from hooks.component.render.generated.trials import TrialBudget


def at(key="word", name="db", line=OWN, kind="Secret", **more):
    return Place(kind, "", name, f"/data/{key}", line, **more)


def call(text, *places, function="randAlpha", **more):
    """Returns a call with this result. Calls with the same result have the same seed."""
    seed = text.encode()
    return Call(function, seed.hex(), "", result_digest(seed, text), places or (at(),))._replace(**more)


def pem(kind, text):
    return f"-----BEGIN {kind}-----\n{text}\n-----END {kind}-----\n"


def holder(proposed, live, stored=None, looked_up=None, name="db", kind="Secret", **facts):
    """Each version is the text of the key `word`."""
    versions = (text and {"/data/word": text} for text in (proposed, live, stored, looked_up))
    return Holder((kind, "", name), *versions, **facts)


def changes(stored, new, *holders, imprecise=(), **facts):
    """The calls of `stored` and `new` are those of one loop, unless they are given by their position."""
    stored, new = (
        calls if isinstance(calls, dict) else {f"loop.{number}": item for number, item in enumerate(calls, 1)}
        for calls in (stored, new)
    )
    texts = {place.field: "" for proposed in new.values() for place in proposed.places}
    texts |= {(*obj.name, path): text for obj in holders for path, text in obj.proposed.items()}
    return find_changes(Stored(stored, **facts), GeneratedValues(new, tuple(new), imprecise), texts, holders)


def verdicts(*arguments, **facts):
    return {change.reason or change.effect for change in changes(*arguments, **facts)}


ANN, BOB = at(line=f"ann={OWN}"), at(line=f"bob={OWN}")
MINUTE = at()._replace(kind="CronJob")


@pytest.mark.parametrize(
    ("stored", "new", "effect"),
    [
        ([call("a")], [call("a", result="other")], Effect.OTHER_ARGUMENTS),
        ([call("a")], [call("a", result="other", value="live")], None),
        ([call("a", value="live")], [call("a", result="other")], Effect.OTHER_ARGUMENTS),
        ([call("a", value="live")], [call("a", at("other"), value="live")], Effect.MOVED),
        ([call("a")], [call("b", at("other"), value="live")], None),
        ([call("a", function="randInt")], [call("b", function="randInt")], Effect.REPLACED),
        ([call("a", MINUTE, function="randInt")], [call("b", MINUTE, function="randInt")], None),
        ([call("a", function="bcrypt")], [call("b", function="bcrypt")], None),
        ({"one.1": call("a")}, {"two.1": call("b", at("other"))}, Effect.REPLACED),
        ({"one.1": call("a")}, {"two.1": call("b", at(name="other"))}, Effect.REPLACED),
        ({"one.1": call("a")}, {"two.1": call("b", at("db-word", "other"))}, Effect.REPLACED),
        ({"one.1": call("a", at("db-word"))}, {"two.1": call("b", at(name="other"))}, Effect.REPLACED),
        ([call("a")], [call("b", at("other"))], Effect.REPLACED),
        ([call("a")], [call("b", at("other"), function="uuidv4")], Effect.REPLACED),
        ([call("a")], [call("b", at("other"), function="genCA")], None),
        ([call("a", MINUTE, function="randInt")], [call("b", at("other"))], None),
        ([call("a", is_retired=True)], [call("b")], Effect.DISPLACED),
        ([call("a", is_retired=True), call("b")], [call("b")], None),
        ([call("a", at(block="ann")), call("b", at(block="bob"))], [call("b", at(block="ann"))], Effect.MOVED),
        ([call("a", ANN), call("b", BOB)], [call("b", ANN._replace(block="moved"))], Effect.MOVED),
        ([call("a", ANN), call("b", BOB)], [call("b", BOB._replace(block="moved"))], None),
    ],
)
def test_the_calls_show_a_change_even_if_no_object_can_be_read(stored, new, effect):
    assert verdicts(stored, new) == {effect} - {None}


@pytest.mark.parametrize(
    ("versions", "asks"),
    [
        (holder("new", "kept", looked_up="kept"), True),
        (holder("new", None, "kept", looked_up="kept"), True),
        (holder("new", "kept", looked_up="new"), False),
        (holder("kept", "kept", looked_up="kept"), False),
        (holder("new", None, looked_up="kept"), False),
        (holder("new", "kept", looked_up="kept", is_applied=False), False),
    ],
)
def test_a_value_that_the_chart_would_keep_by_its_lookup_must_stay(versions, asks):
    assert verdicts([], [], versions) == ({Effect.NOT_LOOKED_UP} if asks else set())


@pytest.mark.parametrize(
    ("versions", "has_looked_up", "asks"),
    [
        (holder("generated", "by hand", "by hand"), True, True),
        (holder("generated", "supplied", "supplied"), False, False),
        (holder("generated", "drift", "generated"), True, False),
        (holder("generated", "drift"), True, False),
        (holder("new checksum", "old checksum", "old checksum"), True, False),
    ],
)
def test_a_stored_result_does_not_replace_what_a_lookup_may_have_kept(versions, has_looked_up, asks):
    calls = [call("generated")]
    assert bool(changes(calls, calls, versions, has_looked_up=has_looked_up)) == asks


def test_a_deleted_object_needs_a_confirmation_only_if_nothing_vouches_for_its_new_value():
    new, lost = [call("new")], holder("new", None, is_lost=True)
    assert verdicts([], new, lost) == {Effect.UNKNOWN}
    assert verdicts([], new, lost, waiver=Reason.NEW_KEY) == {Reason.NEW_KEY}
    assert verdicts([], new, holder("new", None)) == set()
    assert verdicts([call("a", at("other"), is_retired=True)], new, lost) == set()


def test_an_existing_value_is_kept_only_if_it_cannot_be_that_of_another_call():
    new, other, existing = [call("new")], [call("a", at("other"), is_retired=True)], holder("new", "old")

    def keepable(*arguments, **facts):
        return [(change.call, change.keepable) for change in changes(*arguments, **facts)]

    assert keepable([], new, existing) == [("loop.1", "old")]
    assert keepable(other, new, existing._replace(is_written=False)) == [("loop.1", "old")]
    assert keepable(other, new, existing) == [("loop.1", "")]
    assert keepable([], new, existing, imprecise=("loop.1",)) == [("loop.1", "")]
    assert keepable([], new, holder("new", "one\ntwo")) == [("loop.1", "")]


def test_a_known_value_may_replace_a_text_that_was_neither_generated_nor_looked_up():
    first, existing = at(name="first"), holder("known", "old", "old")
    stored, new = [call("known", first)], [call("known", first, at())]
    assert verdicts(stored, new, existing, has_looked_up=False) == {Reason.SUPPLIED}
    assert verdicts(stored, new, existing) == {Effect.OVERWRITTEN}
    assert verdicts([*stored, call("old", ANN)], new, existing, has_looked_up=False) == {Effect.OVERWRITTEN}
    in_config_map = [call("known", first, at(kind="ConfigMap"))]
    assert verdicts(stored, in_config_map, holder("known", "old", kind="ConfigMap")) == {Reason.SUPPLIED}


def test_other_arguments_change_nothing_if_all_live_objects_have_the_new_value():
    new = call("rolledback", at(), at(name="copy"))
    stored, current = [new._replace(result="longer")], holder("rolledback new", "rolledback old")
    assert verdicts(stored, [new], current, holder("hash", "hash", name="copy")) == set()
    assert verdicts(stored, [new], current, holder("hash", "other", name="copy")) == {Effect.OTHER_ARGUMENTS}


def singles(*calls):
    return {f"site{number}.1": item for number, item in enumerate(calls)}


def env(label, block=""):
    return at(line=f"{label}={OWN}", block=block)


@pytest.mark.parametrize(
    ("stored", "new", "is_doubtful"),
    [
        pytest.param([at()], [at("db-word")], False, id="longer key"),
        pytest.param([at()], [at(name="login")], False, id="renamed Secret"),
        pytest.param([at("db-word")], [at("cache-word")], True, id="replaced part of a key"),
        pytest.param([at()], [at("cache-word"), at("db-word")], True, id="split key"),
        pytest.param([at(), at("old")], [at("db-word")], True, id="rename beside a removal"),
        pytest.param([at("api-key")], [at("API_KEY"), at("new")], False, id="spelling beside a new key"),
        pytest.param([env("PASS")], [env("export PASS")], False, id="longer label"),
        pytest.param([at(line=f"old-{OWN}")], [at(line=f"new-{OWN}")], False, id="other prefix"),
        pytest.param([at(line=f"redis://:{OWN}@a")], [at(line=f"rediss://:{OWN}@a")], False, id="other scheme"),
        pytest.param([at(line=f"sql://ann:{OWN}@a")], [at(line=f"sql://bob:{OWN}@a")], True, id="other user in a URL"),
        pytest.param([env("DB_PASS")], [env("SESSION_KEY")], True, id="other label"),
        pytest.param([env("PASS")], [env("CACHE_PASS"), env("DB_PASS")], True, id="split label"),
        pytest.param([env("PASS", "a")], [env("PASS", "b"), env("KEY")], False, id="only line with its label"),
        pytest.param([env("PASS", "a")], [env("PASS", "b"), env("PASS", "c")], True, id="one of two equal lines"),
        pytest.param([env("PASS", "a")], [env("PASS", "a"), env("PASS", "c")], False, id="same block"),
        pytest.param([at("a"), at("a-b")], [at("a-b-c"), at("a-b-d")], True, id="two renames that fit alike"),
        pytest.param([at(name="a"), at(name="b")], [at(name="c"), at(name="d")], False, id="two renamed Secrets"),
        pytest.param([at(name="a"), at(name="b")], [at(name="new-b"), at(name="new-a")], True, id="exchanged Secrets"),
        pytest.param([at("0/a", user="ann")], [at("1/a", user="ann"), at("0/a", user="bob")], False, id="same user"),
    ],
)
def test_the_check_judges_a_move_whatever_the_matcher_has_proposed(stored, new, is_doubtful):
    """Each new place gets the value of the stored place with the same index."""
    old_calls, new_calls = (singles(*map(call, "abc", places)) for places in (stored, new))
    assert (Effect.MOVED in verdicts(old_calls, new_calls)) == is_doubtful


@pytest.mark.parametrize(
    ("old", "new", "has_moved"),
    [
        ("db:\n  PASS=secret", "cache:\n  PASS=secret", True),
        ("db:\n  auth:\n    PASS=secret", "cache:\n  auth:\n    PASS=secret", True),
        ("[db]\nPASS=secret", "[db]\n[cache]\nPASS=secret", True),
        ("db {\n  PASS=secret\n}", "cache {\n  PASS=secret\n}", True),
        ("db:\n  PASS=secret", "all:\n  other:\n  db:\n    port: 1\n    PASS=secret", False),
        ("- name: ann\n  PASS=secret", "- name: bob\n  PASS=secret", True),
        ("users:\n- name: ann\n  PASS=secret", "users:\n- name: bob\n- name: ann\n  PASS=secret", False),
        ("# note:\n  PASS=secret", "PASS=secret", False),
        ("other:\nPASS=secret", "PASS=secret", False),
    ],
)
def test_the_texts_show_that_a_value_is_in_another_section(old, new, has_moved):
    calls = singles(call("secret", env("PASS")))
    assert verdicts(calls, calls, holder(new, old)) == ({Effect.MOVED} if has_moved else set())


def test_a_guessed_place_passes_its_value_only_to_the_same_call_while_its_field_exists():
    def continuity(position="loop.1", has_field=True, is_retired=False):
        stored = {"loop.1": call("a", at(block=GUESSED), is_retired=is_retired)}
        texts = {at().field: "a"} if has_field else {}
        return find_continuity(Layout(stored, {position: [at("token", "other")]}, texts, ()), "loop.1", position)

    assert continuity() is Continuity.SAME_POSITION
    assert continuity(position="loop.2") is None
    assert continuity(has_field=False) is None
    assert continuity(is_retired=True) is None


def test_the_texts_decide_about_a_value_whose_stored_place_was_guessed():
    assert verdicts([call("a", at(block=GUESSED))], [call("a")], holder("a", "b")) == {Effect.OVERWRITTEN}


@pytest.mark.parametrize("stored", [[], [call("password2", ANN, is_retired=True)]])
def test_a_new_label_does_not_excuse_the_loss_of_a_value(stored):
    assert Effect.OVERWRITTEN in verdicts(stored, [call("password2", BOB)], holder("bob=password2", "ann=password1"))


@pytest.mark.parametrize(
    ("line", "effects"), [("ADMIN_PASS=new", {Effect.REPLACED}), ("PASS=own\nADMIN_PASS=new", set())]
)
def test_a_value_is_dropped_unless_its_own_line_has_a_supplied_one(line, effects):
    stored, new = {"one.1": call("old", env("PASS"))}, {"two.1": call("new", env("MY_PASS"))}
    assert verdicts(stored, new, holder(line, None)) == effects


def test_a_user_may_return_to_a_file_while_another_one_leaves_it():
    stored, new = [call("password1", ANN), call("password2", BOB, is_retired=True)], [call("password2", BOB)]
    assert verdicts(stored, new, holder("bob=password2", "ann=password1")) == set()
    assert verdicts(stored, new, holder("bob=password2", "bob=by-hand")) == {Effect.OVERWRITTEN}


def test_the_texts_decide_where_the_calls_cannot():
    equal_lines = [call("a"), call("b")]
    assert verdicts(equal_lines, equal_lines, holder("b\na", "a\nb")) == {Effect.OVERWRITTEN}
    assert verdicts(equal_lines, [call("a")], holder("a", "a\nb")) == {Effect.OVERWRITTEN}
    assert verdicts([call("a")], equal_lines, holder("a\nb", "a")) == set()
    assert verdicts([call("a", is_retired=True)], [call("a")], holder("a", "other")) == {Effect.OVERWRITTEN}
    assert verdicts([], [call("a", function="bcrypt")], holder("a", "other")) == {Reason.SALT}


@pytest.mark.parametrize(("remaining", "moves"), [("supplied", True), ("token", False)])
def test_a_token_that_leaves_one_object_and_appears_in_another_has_moved(remaining, moves):
    stored, new = [call("a", at(), at(name="both"))], [call("a", at(name="new"), at(name="both"))]
    holders = holder(remaining, "token", "token"), holder("token", None, name="new")
    assert verdicts(stored, new, *holders, imprecise=("loop.1",)) == ({Effect.MOVED} if moves else set())


@pytest.mark.parametrize(
    ("old", "new", "position", "continuity"),
    [
        (at(user="ann"), at(), "loop.2", Continuity.SAME_FIELD),
        (at(), at(user="ann"), "loop.2", Continuity.SAME_FIELD),
        (at(user="ann"), at(user="bob"), "loop.2", None),
        (at(user="ann"), at(user="bob"), "other.1", Continuity.SAME_FIELD),
        (at(name="db-1", user="ann"), at(name="db-2", user="ann"), "loop.2", Continuity.SAME_USER),
        (at("0/word", user="ann"), at("1/word", user="ann"), "other.1", Continuity.SAME_USER),
        (at("0/word", user="ann"), at("1/word", user="bob"), "other.1", None),
        (at("word1", user="ann"), at("word2", user="ann"), "loop.2", None),
        (at(name="db-1", user="ann"), at(name="db-2", user="ann"), "other.1", None),
        (at(name="db-1"), at(name="db-2"), "loop.1", None),
        (at(user="admin"), at(name="cache", user="admin"), "loop.1", None),
        (at("api-key"), at("API_KEY"), "loop.2", Continuity.RESPELLED_KEY),
    ],
)
def test_a_value_of_a_loop_passes_only_to_the_same_user(old, new, position, continuity):
    layout = Layout({"loop.1": call("a", old), "loop.9": call("b", at("last"))}, {position: [new]}, {}, ())
    assert find_continuity(layout, "loop.1", position) is continuity


def test_a_holder_counts_as_renamed_only_if_the_template_has_given_it_the_new_name():
    def continuity(new, position="one.1", texts=(), is_retired=False):
        stored = {"one.1": call("a", is_retired=is_retired)}
        return find_continuity(Layout(stored, {position: [new]}, dict(texts), {"guest", "word"}), "one.1", position)

    assert continuity(at(name="login")) is Continuity.RENAMED_HOLDER
    assert continuity(at(name="guest")) is None
    assert continuity(at("token")) is None
    assert continuity(at(name="login"), position="two.1") is None
    assert continuity(at(name="login"), texts={at().field: "supplied"}) is None
    assert continuity(at(name="login"), is_retired=True) is None


@pytest.mark.parametrize(
    ("old", "text", "is_resting"),
    [(ANN, "ann=supplied\nbob=b", True), (ANN, "bob=b", False), (BOB, "bob=b", False), (at(), "bob=b", False)],
)
def test_a_call_rests_if_something_else_fills_its_line(old, text, is_resting):
    assert Layout({}, {"loop.1": [BOB]}, {BOB.field: text}, ()).is_resting(call("a", old)) == is_resting


@pytest.mark.parametrize(
    ("positions", "lines"),
    [
        (("loop.1", "loop.2"), (f"bob={OWN}@pool", f"ann={OWN}@pool")),
        (("a.1", "b.1"), (f"x bob={OWN}", f"x ann={OWN}")),
    ],
)
def test_the_matcher_follows_a_label_when_the_rest_of_the_line_changes(positions, lines):
    first, second = positions
    new = {first: [at(line=lines[0])], second: [at(line=lines[1])]}
    layout = Layout({first: call("a", ANN), second: call("b", BOB)}, new, {}, ())
    assert match_calls(layout, dict.fromkeys(positions, "randAlpha"), ()) == {first: second, second: first}


def test_the_matcher_gives_a_stored_call_to_only_one_call():
    new = {"loop.1": [ANN], "loop.2": [BOB]}
    layout = Layout({"loop.1": call("a", BOB)}, new, {}, ())
    assert match_calls(layout, dict.fromkeys(new, "randAlpha"), {"loop.1"}) == {"loop.2": "loop.1"}


@pytest.mark.parametrize(
    ("line", "old", "new", "lost"),
    [
        (f"a={OWN};", "a=old;\na=other;", "a=proposed;\na=other;", ["old"]),
        (f"a={OWN};", "a=proposed;\na=old;", "a=proposed;\na=other;", []),
        (f"a={OWN}", "ann\na=proposed\nbob\na=b", "bob\na=b\nann\na=proposed", []),
        (f"a={OWN}@pool", "a=old@db", "a=proposed@pool", ["old"]),
        (f"a={OWN}@pool", "a=proposed@db", "a=proposed@pool", []),
        (f"b={OWN}", "a=existing something", "b=proposed", ["existing"]),
        (f"b={OWN}", "a=existing", "a=existing\nb=proposed", []),
        (f"{OTHER}:{OWN}", "user:old", "user:proposed", ["old"]),
        (f"{'.' * 80}{OWN}{'.' * 80}", f"a{'.' * 80}o!d{'.' * 80}z", f"a{'.' * 80}proposed{'.' * 80}z", ["o!d"]),
    ],
)
def test_a_lost_value_is_read_from_its_line(line, old, new, lost):
    assert find_lost_values(call("proposed"), at(line=line), old, new) == lost


@pytest.mark.parametrize("function", ["genCA", "genPrivateKey"])
def test_a_certificate_may_be_renewed_but_its_key_must_stay(function):
    key, generating = pem("EC PRIVATE KEY", "old"), call("a", function=function)
    old, renewed = (key + pem("CERTIFICATE", text) for text in ("old", "new"))
    assert find_lost_values(generating, at(), old, renewed) == []
    assert find_lost_values(generating, at(), old, old.replace("old", "new")) == [key]
    before = {"/data/pem": old, "/data/dropped": "a", "/data/empty": "", "/type": "a"}
    assert find_changed_data(before, {"/data/pem": renewed, "/data/empty": "a"}) == {"/data/dropped"}


@pytest.mark.parametrize(("start", "result"), [("ann=", "a!"), ("bob=", "generated"), ("", pem("PRIVATE KEY", "a"))])
def test_a_result_is_recognised_by_its_digest(start, result):
    assert has_result(call(result), ANN, start + result)
    assert not has_result(call("other"), ANN, start + result)


def test_a_trial_begins_only_if_one_more_render_fits_after_it():
    now = 100
    budget = TrialBudget(lambda: now, limit=10)
    allowed = []
    for seconds in (2, 1, 1, 2):
        now += seconds
        budget.note_render()
        allowed.append(budget.allows_trial())
    assert allowed == [True, True, True, False]
