from hooks.cli.objects.inventory import inventory_of, local_entries
from hooks.cli.objects.keys import RemoteKey, display_order, is_component, key_as_json
from hooks.cli.objects.views import parse_component
from hooks.common.kube_types.keys import Key
from hooks.component.model.keys import component_key

CHILD = component_key("shop", "child")


def parent_with(status):
    inventory = [CHILD._asdict() | {"phase": "Ready"}]
    metadata = {"namespace": "shop", "name": "parent"}
    return parse_component({"metadata": metadata, "status": {"inventory": inventory, **status}})


def test_an_object_in_another_cluster_is_not_its_namesake_in_this_cluster():
    parent = parent_with({"cluster": "edge"})
    [entry] = inventory_of(parent)
    assert entry.key == RemoteKey(*CHILD, "edge") != CHILD
    assert not is_component(entry.key)
    assert local_entries(parent) == []
    assert [key for key, _ in local_entries(parent_with({}))] == [CHILD]


def test_a_remote_key_is_printed_like_any_other():
    key = RemoteKey("apps", "Deployment", "shop", "web", "edge")
    assert str(key) == "Deployment shop/web"
    assert list(key_as_json(key).items()) == [
        ("group", "apps"),
        ("kind", "Deployment"),
        ("namespace", "shop"),
        ("name", "web"),
        ("cluster", "edge"),
    ]


def test_printed_keys_are_ordered_by_kind_and_not_by_group():
    deployment = Key("apps", "Deployment", "shop", "web")
    service = Key("", "Service", "shop", "web")
    remote = RemoteKey(*deployment, "edge")
    assert sorted([service, remote, deployment], key=display_order) == [deployment, remote, service]
