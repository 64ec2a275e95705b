"""The drills, by subject. Each makes commits, disturbs the cluster, and observes what the tool does."""

from tests.e2e.incidents.drills import admission, refusals, removals, renames, rollbacks, waiting

DRILLS = (*admission.DRILLS, *removals.DRILLS, *renames.DRILLS, *refusals.DRILLS, *waiting.DRILLS, *rollbacks.DRILLS)
