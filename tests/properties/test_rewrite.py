"""The operator's rewriting of a Helm template (custom functions, other delimiters) keeps its output and its lines."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from hooks.component.render.helm.dialect import Dialect
from hooks.component.render.helm.rewrite import DELIMITERS, Replacement, rewrite
from hooks.component.render.job import RenderContext
from tests.support.rendering import build_render_job, chart, engine

CUSTOM_FUNCTIONS = {"ours": Replacement("list", ' | join " "'), "word": Replacement("list", " | len | toString")}
"""Functions that the engine does not know. They do the same as `cat` and `(toString 0)`.

A `Replacement` has the text that replaces the function's name, and the text that follows its arguments.
"""
LEFT, RIGHT, OURS, WORD = "\1\2\3\4"
"""Placeholders for the two delimiters and the two custom functions."""


def concatenation(*parts):
    """Returns a strategy that joins fixed texts and the results of other strategies."""
    return st.tuples(*(st.just(part) if isinstance(part, str) else part for part in parts)).map("".join)


def text_from(*pieces):
    return st.lists(st.sampled_from(pieces), max_size=4).map("".join)


TRICKY_PIECES = ("ours", "word", "}}", "{{", "%}", "]]", " -}}", "|", "(", ")", "'", "é", " ")
SPACE = st.sampled_from([" ", "\n", " \t"])
ARGUMENT = st.one_of(
    concatenation('"', text_from(*TRICKY_PIECES, '\\"', "\\\\", "`", "/*"), '"'),
    concatenation("`", text_from(*TRICKY_PIECES, '"', "\\", "\n"), "`"),
    st.sampled_from([WORD, ".Values.ours", "$.Values.ours", "$ours", "(.Values).ours", "'\"'", "'|'", "-3"]),
)


def pipelines(argument):
    call = concatenation(
        st.sampled_from([OURS, "cat"]), st.lists(concatenation(SPACE, argument), max_size=2).map("".join)
    )
    later_stages = st.lists(concatenation(st.sampled_from(["|", " | "]), call), max_size=2).map("".join)
    return concatenation(call | argument, later_stages)


PIPELINE = pipelines(st.recursive(ARGUMENT, lambda inner: concatenation("(", pipelines(inner), ")"), max_leaves=4))


def action(*parts):
    return concatenation(LEFT, st.sampled_from(["", "- ", "-\n"]), *parts, st.sampled_from(["", " -"]), RIGHT)


TEXT = text_from("ours", " ", "\n", '"', "`", "}}", "{ ", "/*")
TEMPLATE_PART = st.one_of(
    TEXT,
    action(PIPELINE),
    action("/*", text_from(*TRICKY_PIECES, '"', "\n"), "*/"),
    action(st.sampled_from(["$ours = ", "$ours:=", 'template "ours" ']), PIPELINE),
    concatenation(action("if ", PIPELINE), TEXT, action("else if ", PIPELINE), TEXT, action("end")),
    concatenation(action("range $i, $v := ", PIPELINE, " | list"), action("$v"), action("end")),
)
PREAMBLE = f'{LEFT}define "ours"{RIGHT}{LEFT} . {RIGHT}{LEFT}end{RIGHT}{LEFT}$ours := 1{RIGHT}'


def fill_placeholders(template, *words):
    return template.translate(dict(zip(map(ord, (LEFT, RIGHT, OURS, WORD)), words, strict=True)))


def render(template):
    """Renders the template with Helm's engine. A `Dialect` supplies the operator's template functions."""
    files = {path: text.encode() for path, text in chart(a=template).items()}
    output = engine().render(files, {"ours": "value"}, {}, Dialect(build_render_job({}), RenderContext({})), str)
    return output["templates/a.yaml"]  # `chart(a=...)` makes this file


@given(st.lists(TEMPLATE_PART, max_size=4), st.sampled_from([DELIMITERS, ("{%", "%}"), ("[[", "]]")]), st.booleans())
def test_a_rewritten_template_renders_the_same_bytes(parts, delimiters, traced):
    template = PREAMBLE + "".join(parts)
    rewritten = rewrite(
        fill_placeholders(template, *delimiters, *CUSTOM_FUNCTIONS),
        CUSTOM_FUNCTIONS.get,
        delimiters,
        trace=(lambda _: '""') if traced else None,  # a tracing call that prints nothing
    )
    assert render(rewritten) == render(fill_placeholders(template, *DELIMITERS, "cat", "(toString 0)"))
    assert rewritten.count("\n") == template.count("\n")


@given(text_from("{", "}", "{{", "}}", " ", "x", "-"))
def test_with_other_delimiters_braces_are_text(text):
    assert render(rewrite(f"{text}[[ 1 ]]{text}", CUSTOM_FUNCTIONS.get, ("[[", "]]"))) == f"{text}1{text}"
