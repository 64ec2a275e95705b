"""A 404 is no proof of a deletion if the API key has changed, or if the cloud may have dropped the DELETE."""

import pytest

from hooks.aruba.engine.observe.lookup.not_found import confirm_not_found
from hooks.aruba.model.wire import ProjectVisibility
from tests.unit.aruba.engine.builders import NOW, time_ago
from tests.unit.aruba.engine.deletions import CLOUD_DOWN, DELETE_ACCEPTED, DeletionPass, deleted, obj

LONG_AGO = time_ago(600)


async def is_proven(subject, visibility, *others, account="account", sent=False):
    deletion = DeletionPass(subject, *others)
    deletion.cloud.visibility = visibility
    deletion.cloud.own_account = account
    resource_id = subject["status"]["resourceID"]
    return await confirm_not_found(await deletion.context(), deletion.cloud, resource_id, NOW, sent) is None


@pytest.mark.parametrize(
    ("subject", "expected"),
    [
        (deleted("VPC", conditions=DELETE_ACCEPTED), True),
        (deleted("VPC", conditions=DELETE_ACCEPTED, account="earlier"), False),
        (deleted("VPC", conditions=DELETE_ACCEPTED, nextAttemptTime=LONG_AGO), False),
        (deleted("KMS", conditions=DELETE_ACCEPTED), False),
        (deleted("Project", conditions=DELETE_ACCEPTED, account="earlier"), True),
        (obj("VPC", conditions=DELETE_ACCEPTED), False),
        (obj("VPC", missingSince=LONG_AGO), False),
    ],
)
async def test_only_an_undoubted_delete_makes_the_check_of_the_project_unnecessary(subject, expected):
    assert await is_proven(subject, ProjectVisibility.NOTHING_VISIBLE) is expected


@pytest.mark.parametrize(
    "subject",
    [
        deleted("Project", account="account", missingSince=LONG_AGO),
        deleted("Project", {"resource-account": "edited project-uid"}, account="account"),
        deleted("Project", {"resource-account": "account project-uid", "create-pending": "none project-uid"}),
        deleted("Project", {"resource-account": "account project-uid"}, resourceID="", account="another"),
        deleted("Project", resourceID="", account="account"),
    ],
)
async def test_the_projects_of_another_account_prove_nothing(subject):
    assert await is_proven(subject, ProjectVisibility.PROJECT_EXISTS)
    assert not await is_proven(subject, ProjectVisibility.PROJECT_EXISTS, account="another")


async def test_a_new_api_key_that_shows_the_project_proves_the_absence():
    assert await is_proven(deleted("VPC", account="earlier"), ProjectVisibility.PROJECT_EXISTS)


async def test_a_failed_read_proves_nothing_however_long_the_project_is_missing():
    vpc = deleted("VPC", missingSince=LONG_AGO)
    assert not await is_proven(vpc, CLOUD_DOWN)
    assert not await is_proven(vpc, ProjectVisibility.PROJECT_GONE, account=CLOUD_DOWN)


async def test_a_deletion_accepts_the_loss_of_the_last_project_at_once_only_if_it_expects_it():
    assert not await is_proven(deleted("Project"), ProjectVisibility.LAST_PROJECT_GONE)
    assert not await is_proven(deleted("Project"), ProjectVisibility.NOTHING_VISIBLE, sent=True)
    assert await is_proven(deleted("Project"), ProjectVisibility.LAST_PROJECT_GONE, sent=True)
    assert await is_proven(deleted("Project", resourceID=""), ProjectVisibility.LAST_PROJECT_GONE)


async def test_a_wanted_resource_is_not_given_up_with_its_project_while_no_new_project_exists():
    assert not await is_proven(obj("VPC"), ProjectVisibility.PROJECT_GONE)
    assert await is_proven(obj("Project"), ProjectVisibility.LAST_PROJECT_GONE)


async def test_an_earlier_account_does_not_matter_if_no_create_is_pending():
    project = deleted("Project", {"create-pending": "none project-uid"}, resourceID="", account="earlier")
    assert await is_proven(project, ProjectVisibility.PROJECT_EXISTS)


async def test_the_loss_of_the_last_project_is_expected_while_an_accepted_delete_is_repeated():
    project = deleted("Project", conditions=DELETE_ACCEPTED, nextAttemptTime=LONG_AGO)
    assert await is_proven(project, ProjectVisibility.LAST_PROJECT_GONE)


@pytest.mark.parametrize(("seconds", "expected"), [(119, False), (120, True)])
async def test_a_deletion_accepts_a_missing_project_after_two_create_windows(seconds, expected):
    assert await is_proven(deleted("VPC", missingSince=time_ago(seconds)), ProjectVisibility.PROJECT_GONE) is expected
