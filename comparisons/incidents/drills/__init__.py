"""The drills, by subject. Each makes commits, disturbs the cluster, and observes what the tool does."""

from comparisons.incidents.drills import admission, charts, refusals, removals, renames, rollbacks, waiting

_SUBJECTS = (admission, removals, renames, refusals, waiting, rollbacks, charts)
DRILLS = tuple(drill for subject in _SUBJECTS for drill in subject.DRILLS)
