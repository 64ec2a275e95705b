"""Rewriting never changes what a template renders, and keeps its lines."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from hooks.component.render.helm.dialect import Dialect
from hooks.component.render.helm.rewrite import DELIMITERS, Replacement, rewrite
from hooks.component.render.job import RenderContext
from tests.support.rendering import build_render_job, chart, engine

FORMS = {"ours": Replacement("list", ' | join " "'), "word": Replacement("list", " | len | toString")}
"""Functions that the engine does not know. They do the same as `cat` and `(toString 0)`."""
LEFT, RIGHT, OURS, WORD = "\1\2\3\4"


def joined(*parts):
    return st.tuples(*(st.just(part) if isinstance(part, str) else part for part in parts)).map("".join)


def some(*pieces):
    return st.lists(st.sampled_from(pieces), max_size=4).map("".join)


TRICKY = ("ours", "word", "}}", "{{", "%}", "]]", " -}}", "|", "(", ")", "'", "é", " ")
SPACE = st.sampled_from([" ", "\n", " \t"])
SIMPLE = st.one_of(
    joined('"', some(*TRICKY, '\\"', "\\\\", "`", "/*"), '"'),
    joined("`", some(*TRICKY, '"', "\\", "\n"), "`"),
    st.sampled_from([WORD, ".Values.ours", "$.Values.ours", "$ours", "(.Values).ours", "'\"'", "'|'", "-3"]),
)


def pipelines(argument):
    call = joined(st.sampled_from([OURS, "cat"]), st.lists(joined(SPACE, argument), max_size=2).map("".join))
    later = st.lists(joined(st.sampled_from(["|", " | "]), call), max_size=2).map("".join)
    return joined(call | argument, later)


PIPELINE = pipelines(st.recursive(SIMPLE, lambda inner: joined("(", pipelines(inner), ")"), max_leaves=4))


def action(*parts):
    return joined(LEFT, st.sampled_from(["", "- ", "-\n"]), *parts, st.sampled_from(["", " -"]), RIGHT)


TEXT = some("ours", " ", "\n", '"', "`", "}}", "{ ", "/*")
PART = st.one_of(
    TEXT,
    action(PIPELINE),
    action("/*", some(*TRICKY, '"', "\n"), "*/"),
    action(st.sampled_from(["$ours = ", "$ours:=", 'template "ours" ']), PIPELINE),
    joined(action("if ", PIPELINE), TEXT, action("else if ", PIPELINE), TEXT, action("end")),
    joined(action("range $i, $v := ", PIPELINE, " | list"), action("$v"), action("end")),
)
START = f'{LEFT}define "ours"{RIGHT}{LEFT} . {RIGHT}{LEFT}end{RIGHT}{LEFT}$ours := 1{RIGHT}'


def spelled(template, *words):
    return template.translate(dict(zip(map(ord, (LEFT, RIGHT, OURS, WORD)), words, strict=True)))


def rendered(template):
    files = {path: text.encode() for path, text in chart(a=template).items()}
    return engine().render(files, {"ours": "value"}, {}, Dialect(build_render_job({}), RenderContext({})), str)[
        "templates/a.yaml"
    ]


@given(st.lists(PART, max_size=4), st.sampled_from([DELIMITERS, ("{%", "%}"), ("[[", "]]")]), st.booleans())
def test_a_rewritten_template_renders_the_same_bytes(parts, delimiters, traced):
    template = START + "".join(parts)
    ours = rewrite(spelled(template, *delimiters, *FORMS), FORMS.get, delimiters, (lambda _: '""') if traced else None)
    assert rendered(ours) == rendered(spelled(template, *DELIMITERS, "cat", "(toString 0)"))
    assert ours.count("\n") == template.count("\n")


@given(some("{", "}", "{{", "}}", " ", "x", "-"))
def test_with_other_delimiters_braces_are_text(text):
    assert rendered(rewrite(f"{text}[[ 1 ]]{text}", FORMS.get, ("[[", "]]"))) == f"{text}1{text}"
