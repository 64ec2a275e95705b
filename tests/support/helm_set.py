"""Arguments of `--set` with what Helm makes of them. tests/e2e/test_helm_set.py asks the real Helm."""

VALUES = "{map: {a: 1}, list: [1, {a: 2}], text: t}"
"""The values file that each argument overrides."""
VALUES_BY_ARGUMENT = {  # each argument with the values that it sets
    "a=1,b=-07,c=007,d=0,e=1.5,f=1e3,g=9223372036854775808": {
        "a": 1, "b": -7, "c": "007", "d": 0, "e": "1.5", "f": "1e3", "g": "9223372036854775808",
    },
    "a=TRUE,b=false,c={Null},d=yes,e=,f=": {"a": True, "b": False, "c": [None], "d": "yes", "e": "", "f": ""},
    r"a\.b=x\,y=z,c=\{è},d=[],": {"a.b": "x,y=z", "c": "{è}", "d": "[]"},
    "a={1,x,},b={},c={{x}": {"a": [1, "x", ""], "b": [""], "c": ["{x"]},
    "map.b.c=2,list[1].b=3,list[3][1]=x": {
        "map": {"a": 1, "b": {"c": 2}}, "list": [1, {"a": 2, "b": 3}, None, [None, "x"]],
    },
    "map=1,list[0].a=b,a=1,a=2": {"map": 1, "list": [{"a": "b"}, {"a": 2}], "a": 2},
}  # fmt: skip
VALUES_BY_SET_VARIANT = {  # the same for --set-json, --set-literal and --set-string
    ('--set-json=a={"b": [1, null]} ,map={"c":1.5},list[1].a="x,y",d=,e=',): {
        "a": {"b": [1, None]}, "map": {"c": 1.5}, "list": [1, {"a": "x,y"}], "d": None, "e": None,
    },
    ('--set-json= {"map": {"b": 2}, "list": []}',): {"map": {"a": 1, "b": 2}, "list": []},
    (r"--set-literal=a,b\.c[1]={x},y=\z",): {"a,b\\": {"c": [None, r"{x},y=\z"]}},
    ("--set-literal=a=1", "--set-string=a=2,b=2", "--set=b=3,c=3", "--set-json=c=4"): {"a": "1", "b": "2", "c": 3},
}  # fmt: skip
ERROR_BY_ARGUMENT = {  # each invalid argument with a part of the error message
    "a": "KEY=VALUE at character 1",
    "a=one,two": "KEY=VALUE at character 7",
    "a={1,2": "the list for a is not closed",
    "a[-1]=1": "[-1] is not a valid index",
    "a[65537]=1": "[65537] is not a valid index",  # Helm allows indexes up to 65536
    "text.a=1": "text already has a value that is not an object",
    "map[0]=1": "map already has a value that is not a list",
    "a." * 31 + "a=1": "more than 30 levels",
}
