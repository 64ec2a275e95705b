"""One render, from the job to the reply: decrypt, render the chart or the templates, substitute, patch."""

from __future__ import annotations

import json
import marshal
import posixpath
import re
from collections.abc import Callable, Mapping, Sequence
from copy import copy, deepcopy
from functools import cache, partial
from hashlib import sha256
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import dig
from hooks.common.parsing.assignments import assign, parse_path, parse_single_value
from hooks.common.parsing.documents import merge_values
from hooks.common.parsing.errors import REQUIRED
from hooks.component.render import kustomize
from hooks.component.render.argo_hooks import with_argo_phases
from hooks.component.render.decoy import DecoyContext, disguise_job
from hooks.component.render.documents import read_values
from hooks.component.render.fault import BadInput
from hooks.component.render.file_finder import FileFinder
from hooks.component.render.files import IGNORE_FILE, apply_ignore_file, files_below
from hooks.component.render.flux_substitution import substitute_as_flux
from hooks.component.render.framing import MAX_REPLY_BYTES
from hooks.component.render.generated.calls import read_table
from hooks.component.render.generated.fields import words_of
from hooks.component.render.generated.keeping import MAX_CALLS, Kept, Render, Templates, describe_values, keep_values
from hooks.component.render.generated.namespaces import NamespaceSpelling
from hooks.component.render.generated.seeds import Drawn, Seeds
from hooks.component.render.generated.supplied import with_unsupplied
from hooks.component.render.generated.trials import TrialBudget
from hooks.component.render.helm.charts import chart_files, find_pending_apis, render_chart
from hooks.component.render.helm.engine import HelmEngine
from hooks.component.render.job import AskServer, Checks, RenderContext, RenderJob, continue_operation, values_digest
from hooks.component.render.kustomize_paths import UsedFiles
from hooks.component.render.manifest_files import find_skipped_by_flux, find_unread, suggest_folder
from hooks.component.render.object_limit import TooManyObjects, check_objects, has_final_objects
from hooks.component.render.password_text import find_unrendered_calls
from hooks.component.render.renewal import renew_triggers
from hooks.component.render.secret_values.target_paths import find_altered_values
from hooks.component.render.secret_values.values_files import find_shortened_values, find_unquoted_values
from hooks.component.render.secret_values.variables import find_altered_variables
from hooks.component.render.sops.ciphertext_check import (
    check_objects_decrypted,
    check_values_decrypted,
    without_unknown_metadata,
)
from hooks.component.render.sops.file_decryption import keyring_for_flux
from hooks.component.render.sops.source_files import SourceFiles
from hooks.component.render.substitution import substitute
from hooks.component.render.templates import FolderRenderer
from hooks.component.render.text_markers import Markers, find_affected_objects, without_broken_documents
from hooks.component.render.text_warnings import Change, TextWarning
from hooks.component.render.variable_warnings import find_variable_warnings, follow_patches

MAX_FAULT_LENGTH = 2000
_LITERAL_LIST = re.compile(rb'\b(?:list|tuple)((?: +"[^"\n]*")+)')
_USES_TIME = re.compile(rb"\b(now|tpl)\b")
_USES_OPERATION = re.compile(rb"\bnow\b|\.Release\b(?!\.(Name|Namespace|Service)\b)")
_READS_FILES = re.compile(rb"Files\b|readFile|\.md\b")
"""The ways in which a template or a kustomization gets the content of a Markdown file."""


def run_job(
    request: bytes, engine: HelmEngine, ask_server: AskServer | None = None, clock: Callable[[], float] = lambda: 0.0
) -> bytes:
    """Returns the objects or the fault as JSON, by the names of the fields of `RenderResult`."""
    job = RenderJob(*marshal.loads(request))  # noqa: S302 - the server wrote it
    context = (RenderContext if job.decoy is None else DecoyContext)(job.answers, ask_server)
    budget = TrialBudget(clock, job.time_limit)

    def reply(**result: Any) -> bytes:
        inputs = {"queries": list(context.queries), "expires": context.expires, "secrets": context.secrets}
        return json.dumps(result | inputs).encode()

    try:
        job = job if job.decoy is None else disguise_job(job, job.decoy)
        objects = _render_objects(job, context, engine, budget) if job.checks is None else _evaluate_checks(job.checks)
        details: dict[str, Any] = {"blank": context.blank, "unavailable": context.unavailable}
        details |= {"inputs": context.inputs, "crds": context.crds, "generated": context.generated}
        details["api_groups"] = None if context.api_groups is None else sorted(context.api_groups)
        details |= {"follows_operation": context.follows_operation, "defaults": context.defaults}
        details["files"] = context.files
        details["found_secrets"] = list(context.digest_found_secrets().items())
        details["warnings"] = sorted(context.warnings)
        details["unread"] = context.unread if context.blank else []
        data = reply(objects=objects, values=context.values, notes=context.notes, **details)
    except BadInput as fault:
        context.secrets += [text for drawn in context.seeds.drawn.values() for text in drawn.texts]  # it may quote them
        text = text if len(text := str(fault)) <= MAX_FAULT_LENGTH else f"{text[:MAX_FAULT_LENGTH]}…"
        return reply(objects=[], fault=text, remedy=fault.remedy and fault.remedy.name, retry_after=context.retry_after)
    if len(data) > MAX_REPLY_BYTES:
        size = (
            f"the objects take {len(data) / 2**20:.0f} MiB as JSON, but the limit for a Component is "
            f"{MAX_REPLY_BYTES >> 20} MiB"
        )
        return reply(objects=[], fault=f"{size}; divide them among several Components")
    return data


def _evaluate_checks(checks: Checks) -> list[dict[str, Any]]:
    from hooks.component.render.health_checks import evaluate  # noqa: PLC0415 - few Components need this library

    return evaluate(checks)


def _render_objects(
    job: RenderJob, context: RenderContext, engine: HelmEngine, budget: TrialBudget
) -> list[dict[str, Any]]:
    def load(*query: str) -> dict[str, bytes]:
        return source.decrypt(context.ask(*query))

    def render(job: RenderJob, seeds: Seeds) -> list[dict[str, Any]]:
        objects = _render_once(job, used_files if job.is_chart else None, values, seeds, context, engine, load)
        context_by_render[id(objects)] = copy(context)
        budget.note_render()
        return objects

    def render_first(job: RenderJob) -> Kept:
        seeds = Seeds(stored, throw_away=None if job.decoy is None else frozenset())
        again = _Comparisons(job, values, context, partial(Seeds, stored), engine, load)
        objects = source.render_checked(partial(render, job, seeds), lambda files: again.with_contents(files).render())
        return Kept(objects, seeds)

    # The number of trial renders depends on the time that is left, so their warnings must not reach the status.
    context_by_render: dict[int, RenderContext] = {}
    stored = read_table(job.calls or {})
    source = SourceFiles(job, context)
    values = combine_values(job, source.decrypt_values_files())
    job = job._replace(files=source.decrypt_folder())
    context.values = values_digest(values)
    if job.is_chart:
        used_files = chart_files(job)
        context.inputs = _inputs_digest(job, values, used_files)
        final_job = continue_operation(job, context.inputs)
        find_apis = partial(find_pending_apis, final_job, used_files, values, context, engine)
        kept = _render_with_own_apis(partial(render_first, final_job), find_apis, context)
    else:
        # Only the render shows which other folders are used, so the time of the last operation is tried first.
        used_files, first_job = source.plain_files, continue_operation(job, None)
        kept = render_first(first_job)
        context.inputs = _inputs_digest(job, values, used_files)
        final_job = continue_operation(job, context.inputs)
        kept = render_first(final_job) if _may_render_differently(first_job, final_job, used_files) else kept
    context.files = _files_digest(job, used_files)
    stored = NamespaceSpelling(kept.objects, job.namespace).of_calls(stored)
    if 0 < len(kept.seeds.drawn) <= MAX_CALLS and job.decoy is None:
        words = _value_words(values, job.variables, used_files)
        templates = Templates(
            partial(render, final_job),
            budget.allows_trial,
            words,
            input_words=cache(partial(_input_words, job, words, used_files)),
            has_found_data=bool(context.found_data()),
        )
        kept = keep_values(kept, templates, stored, dict(job.found_values))
    objects, drawn = _with_renewed_triggers(kept, partial(render, final_job), final_job.renewal)
    real = context_by_render[id(objects)]
    context.warnings = _find_warnings(
        objects, source, _Comparisons(final_job, values, real, real.seeds.repeat, engine, load)
    )
    context.follows_operation = bool(drawn) or _mentions_operation(values, used_files)
    generated = describe_values(kept, stored, drawn)
    context.generated = with_unsupplied(generated, objects, [values, job.variables, context.found_data()])
    _check_decrypted(objects, values, job)
    return list(map(without_unknown_metadata, objects))


class _Comparisons(NamedTuple):
    """Renders again with other inputs. The results show which objects depend on an input, and are never applied."""

    job: RenderJob
    values: dict[str, Any]
    context: RenderContext
    new_seeds: Callable[[], Seeds]
    engine: HelmEngine
    load: Callable[..., Mapping[str, bytes]]

    def render(self, markers: Markers | None = None) -> list[dict[str, Any]]:
        chart = chart_files(self.job) if self.job.is_chart else None
        context = copy(self.context)
        return _render_once(self.job, chart, self.values, self.new_seeds(), context, self.engine, self.load, markers)

    def try_render(self, markers: Markers | None = None) -> list[dict[str, Any]]:
        """Returns no objects if the render fails, so that all objects count as different."""
        try:
            return self.render(markers)
        except BadInput:
            return []

    def with_contents(self, contents: Mapping[str, bytes]) -> _Comparisons:
        def replace(files: Mapping[str, bytes]) -> dict[str, bytes]:
            return {path: contents.get(path, content) for path, content in files.items()}

        job = self.job._replace(files=replace(self.job.files))
        return self._replace(job=job, load=lambda *query: replace(self.load(*query)))


def _find_warnings(objects: list[dict[str, Any]], source: SourceFiles, again: _Comparisons) -> set[TextWarning]:
    """Returns all warnings about the objects. `again` has the context as their render has left it."""
    job, real = again.job, again.context
    if job.decoy is not None:
        return set()

    def render_with_value(origin: str, text: str) -> list[dict[str, Any]]:
        values = combine_values(job, source.decrypt_values_files(), {origin: text})
        return again._replace(values=values).try_render()

    def render_with_file(origin: str, content: bytes) -> list[dict[str, Any]]:
        other_job = job._replace(values_from=tuple((dict(job.values_from) | {origin: content}).items()))
        return again._replace(values=combine_values(other_job, source.decrypt_values_files())).try_render()

    def render_with_contents(contents: Mapping[str, bytes]) -> list[dict[str, Any]]:
        return again.with_contents(contents).try_render()

    warnings = set(real.warnings)
    if real.suspects:
        warnings.update(find_affected_objects(objects, real.suspects, again.try_render))
    warnings.update(find_altered_values(objects, job, render_with_value))
    warnings.update(find_unquoted_values(objects, job, render_with_file))
    warnings.update(source.find_in_config_maps(objects, real.generator_inputs, render_with_contents))
    return warnings


def _check_decrypted(objects: list[dict[str, Any]], values: dict[str, Any], job: RenderJob) -> None:
    check_objects_decrypted(objects, decrypts=job.keys is not None)
    check_values_decrypted(values, objects)


def _may_render_differently(first: RenderJob, second: RenderJob, files: Mapping[str, bytes]) -> bool:
    """Compares the jobs of a folder for two operations."""
    has_other_time = first.revised != second.revised and any(map(_USES_TIME.search, files.values()))
    has_other_numbers = bool(first.single_values) and first.has_only_floats != second.has_only_floats
    return has_other_time or has_other_numbers or first.argo_order != second.argo_order


def _mentions_operation(values: dict[str, Any], files: Mapping[str, bytes]) -> bool:
    """A value can be a template too."""
    return any(map(_USES_OPERATION.search, (json.dumps(values).encode(), *files.values())))


def _render_once(
    job: RenderJob,
    chart: Mapping[str, bytes] | None,
    values: dict[str, Any],
    seeds: Seeds,
    context: RenderContext,
    engine: HelmEngine,
    load: Callable[..., Mapping[str, bytes]],
    markers: Markers | None = None,
) -> list[dict[str, Any]]:
    """Renders the chart, or else the folder, and applies `spec.postBuild`."""
    context.seeds = seeds
    context.warnings = set()
    if chart is None:
        templates = FolderRenderer(job, context, engine, load, {}, [], {}, markers)
        used = UsedFiles({}, {})
        objects = _render_folder(templates, values, used)
        context.suspects = set(templates.find_suspects(used))
        context.generator_inputs = used.generator_inputs
        files, verbatim_files = templates.find_sources(used), templates.find_verbatim(used)
    else:
        objects = render_chart(job, chart, values, context, engine)
        files = {posixpath.join(job.folder, path): content for path, content in chart.items()}
        verbatim_files = {}
    if has_final_objects(job, context):
        check_objects(objects)
    objects = _apply_post_build(objects, FileFinder(files), job, chart is not None, context)
    context.warnings.update(find_unrendered_calls(objects, verbatim_files))
    return with_argo_phases(objects, chart is not None) if job.argo_order else objects


def _render_with_own_apis(
    render: Callable[[], Kept], find_apis: Callable[[], list[str]], context: RenderContext
) -> Kept:
    """Renders a chart. If that fails, renders it again as if its CRDs existed, because Helm creates those first."""
    try:
        return render()
    except BadInput:
        context.pending_apis = find_apis()
        if not context.pending_apis:
            raise
    return render()


def _value_words(values: object, variables: Mapping[str, str], files: Mapping[str, bytes]) -> set[str]:
    """Returns the words in all values, including the defaults of a chart, and in the lists that templates loop over."""
    defaults = (text for path, text in files.items() if posixpath.basename(path) == "values.yaml")
    without_comments = (re.sub(rb"#.*", b"", text).decode(errors="replace") for text in defaults)
    lists = (found.decode(errors="replace") for text in files.values() for found in _LITERAL_LIST.findall(text))
    return words_of(" ".join((json.dumps([values, variables]), *without_comments, *lists)))


def _input_words(job: RenderJob, value_words: set[str], files: Mapping[str, bytes]) -> set[str]:
    texts = (content.decode(errors="replace") for content in files.values())
    return value_words | words_of(" ".join((job.name, job.namespace, *texts)))


def _with_renewed_triggers(kept: Kept, render: Render, renewal: int) -> tuple[list[dict[str, Any]], dict[str, Drawn]]:
    """Returns the final objects, and the calls of both renders."""
    drawn = dict(kept.seeds.drawn)

    def render_renewed(calls: frozenset[str]) -> list[dict[str, Any]]:
        seeds = kept.seeds.again(calls, renewal)
        objects = render(seeds)
        drawn.update({position: one for position, one in seeds.drawn.items() if position not in drawn})
        return objects

    results = {at: one.texts[0] for at, one in drawn.items() if one.function.startswith(("rand", "uuid"))}
    return renew_triggers(kept.objects, results, render_renewed) if renewal else kept.objects, drawn


def _apply_post_build(
    objects: list[dict[str, Any]], finder: FileFinder, job: RenderJob, is_chart: bool, context: RenderContext
) -> list[dict[str, Any]]:
    if (is_chart or not job.flux_syntax) and (field := next(filter(job.changes.get, kustomize.BUILD_FIELDS), None)):
        advice = "a chart cannot use it: remove it" if is_chart else "that needs spec.postBuild.syntax: set it to Flux"
        raise BadInput(f"spec.postBuild.{field} is set, but {advice}")
    try:
        if job.flux_syntax:  # the build of a folder has applied the changes already
            changed = kustomize.apply_post_build(objects, job.changes, job.trace) if is_chart else objects
            objects, warnings = _substitute(changed, finder, job, context)
            context.warnings.update(warnings)
        else:
            substituted, warnings = _substitute(objects, finder, job, context)
            objects = kustomize.apply_post_build(substituted, job.changes, job.trace)
            context.warnings.update(follow_patches(warnings, substituted, objects))
    except BadInput:  # kustomize can quote a whole object, with its generated passwords
        fields = (obj.get(field) for obj in objects if obj.get("kind") == "Secret" for field in ("data", "stringData"))
        context.secrets += [str(value) for data in fields if isinstance(data, dict) for value in data.values()]
        raise
    # Helm passes the folder `crds` to no post-renderer.
    crds = [("CustomResourceDefinition", name) for name in context.crds or ()]
    others = [obj for obj in objects if (obj.get("kind"), dig(obj, "metadata", "name")) not in crds]
    kustomize.add_common_metadata(others, job.changes.get("commonMetadata", {}))
    return objects


def _substitute(
    objects: list[dict[str, Any]], finder: FileFinder, job: RenderJob, context: RenderContext
) -> tuple[list[dict[str, Any]], list[TextWarning]]:
    def replace(objects: list[dict[str, Any]], secrets: list[str]) -> list[dict[str, Any]]:
        if job.flux_syntax:
            return substitute_as_flux(objects, job.variables, secrets, finder)
        return substitute(objects, job.variables, finder)

    results = replace(objects, context.secrets)
    warnings = list(find_variable_warnings(objects, results, job.variables, finder, flux=job.flux_syntax))
    warnings += find_altered_variables(objects, results, job, lambda marked: replace(marked, []))
    reported = {warning._replace(line=0) for warning in warnings}
    warnings += set(find_shortened_values(objects, results, job, context.decrypted)) - reported
    return results, warnings


def _render_folder(templates: FolderRenderer, values: dict[str, Any], used: UsedFiles) -> list[dict[str, Any]]:
    """Returns the objects, and adds the rendered files that they were built from to `used`."""
    job = templates.job
    try:
        tree = templates.render(job.folder, job.files, values)
        if templates.markers:
            tree = without_broken_documents(tree)
        is_limited = has_final_objects(job, templates.context)
        builder = kustomize.Builder(templates.load_verbatim, used, job.trace, is_limited)
        if job.flux_syntax:
            objects = builder.build_as_flux(tree, job.folder, job.changes, keyring_for_flux(job, templates.context))
        else:
            objects = builder.build(tree, job.folder)
    except TooManyObjects:
        raise
    except BadInput as fault:
        if advice := suggest_folder(apply_ignore_file(files_below(job.files, job.folder), IGNORE_FILE), job.folder):
            raise BadInput(f"{advice}. Reading it as a folder of manifests failed: {fault}") from None
        if f"apiVersion and kind {REQUIRED}" in str(fault):
            ignore = posixpath.join(job.folder, IGNORE_FILE)
            raise BadInput(f"{fault}. List the files of other tools in {ignore}, or set spec.path") from None
        raise
    for name in find_skipped_by_flux(files_below(tree, job.folder)) if job.flux_syntax else ():
        if (path := posixpath.join(job.folder, name)) not in used.contents:
            templates.context.warnings.add(TextWarning(Change.SKIPPED_FILE, path))
    templates.context.blank = not objects and not templates.is_switched_off()
    if templates.context.blank:
        templates.context.unread = find_unread(files_below(tree, job.folder), job.flux_syntax)
    return objects


def _inputs_digest(job: RenderJob, values: dict[str, Any], files: Mapping[str, bytes]) -> str:
    """Returns the digest of the values and files. Do not change the formula: a new digest starts an upgrade."""
    contents = {path: sha256(content).hexdigest() for path, content in files.items()}
    parts = [job.name, job.namespace, values, job.variables, job.changes, contents] + ["Flux"] * job.flux_syntax
    if job.integer_keys:
        parts.append(job.integer_keys)
    return sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()


def _files_digest(job: RenderJob, files: Mapping[str, bytes]) -> str:
    """Leaves out the documentation, which is Markdown that is no template, and that no other file can read."""
    documents = {path for path in files if path.endswith(".md") and "templates/" not in path}
    if any(_READS_FILES.search(files[path]) for path in files.keys() - documents if documents):
        documents = set()
    used = [(path, files[path]) for path in sorted(files.keys() - documents)]
    contents = [(path, sha256(content).hexdigest()) for path, content in (*used, *job.values_files)]
    return sha256(json.dumps(contents).encode()).hexdigest()


def combine_values(
    job: RenderJob, files: Sequence[tuple[str, bytes]], strings: Mapping[str, str] = MappingProxyType({})
) -> dict[str, Any]:
    """Merges the decrypted `spec.valuesFiles`, the entries of `spec.valuesFrom` and `spec.values`, in this order.

    As in Flux, entries with a `targetPath` come last, so that they can complete an item of a list. `strings` replace
    the values of such entries, by their origins.
    """
    if not isinstance(job.values, dict | None):
        raise BadInput("spec.values must be an object with names and values")
    by_origin: dict[str, bytes] = {}
    for origin, content in (*files, *job.values_from):
        by_origin.pop(origin, None)  # what is named twice counts at its last place
        by_origin[origin] = content
    values = merge_values(read_values(by_origin), deepcopy(job.values or {}))
    for origin, path, content in job.single_values:
        try:
            value = strings[origin] if origin in strings else parse_single_value(content.decode())
            assign(values, parse_path(path), value)
        except UnicodeDecodeError:
            raise BadInput(f"{origin} is not valid UTF-8 text: encode it, for example with base64") from None
        except ValueError as error:
            raise BadInput(f'spec.valuesFrom has the targetPath "{path}", which cannot be set: {error}') from None
    return values
