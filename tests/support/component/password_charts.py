"""Templates that generate passwords, and edits of them."""

from tests.support.rendering import chart

WORD = "randAlpha 9"


def secret_with(*lines: str, name: str = "db") -> str:
    return f"---\napiVersion: v1\nkind: Secret\nmetadata: {{name: {name}}}\n" + "\n".join(lines) + "\n"


def keys(*names: str, value: str = WORD, name: str = "db") -> str:
    """A Secret with a call of its own for each key."""
    return secret_with("stringData:", *(f"  {key}: {{{{ {value} | quote }}}}" for key in names), name=name)


def loop(*names: str, value: str = WORD) -> str:
    items = " ".join(f'"{name}"' for name in names)
    return secret_with(
        "stringData:", f"{{{{- range list {items} }}}}", f"  {{{{ . }}}}: {{{{ {value} | quote }}}}", "{{- end }}"
    )


def looked_up(*names: str, value: str = WORD) -> str:
    """Each user keeps the password that a lookup finds, so only a new user calls the random function."""
    found = '{{ $data := (lookup "v1" "Secret" "default" "db").data | default dict }}'
    entry = "  {{ . }}: {{ if hasKey $data . }}{{ get $data . }}{{ else }}{{ " + value + " | b64enc }}{{ end }}"
    items = " ".join(f'"{name}"' for name in names)
    return secret_with(found, "data:", f"{{{{- range list {items} }}}}", entry, "{{- end }}")


def text(*lines: str) -> str:
    return secret_with("stringData:", "  word: |", *(f"    {line}" for line in lines))


HASHED, KEY = f"{WORD} | sha256sum", 'genPrivateKey "ecdsa"'
CERTIFICATE_KEY = '(genSelfSignedCert "db" nil nil 9).Key'
IN_TPL = [
    secret_with("stringData:", f'  word: {{{{ tpl "{{{{/* {n} */}}}}{{{{ {WORD} }}}}" . | quote }}}}') for n in (1, 2)
]
EDITS = {
    "new call above": (keys("word"), keys("other", "word")),
    "removed call above": (keys("other", "word"), keys("word")),
    "new entry of a loop": (loop("word"), loop("other", "word")),
    "removed entry of a loop": (loop("other", "word"), loop("word")),
    "reordered loop": (loop("other", "word"), loop("word", "other")),
    "reordered loop of hashes": (loop("other", "word", value=HASHED), loop("word", "other", value=HASHED)),
    "new call above a short value": (keys("word", value="randAlpha 5"), keys("other", "word", value="randAlpha 5")),
    "changed text of tpl": tuple(IN_TPL),
    **{
        f"renamed file with {title}": (chart(a=keys("word", value=value)), chart(b=keys("word", value=value)))
        for title, value in {"a password": WORD, "a key": KEY, "a certificate": CERTIFICATE_KEY}.items()
    },
    "new user beside a lookup": (looked_up("word"), looked_up("word", "other")),
    "new user beside a transformed lookup": (looked_up("word", value=HASHED), looked_up("word", "other", value=HASHED)),
    "lookup is dropped": (looked_up("word"), keys("other", "word")),
}


def secret_for_each_user(name: str) -> dict:
    template = "{{- range .Values.users }}\n" + keys("password", name="{{ . }} ") + "{{- end }}"
    return chart(db=template) | {"values.yaml": f"users: [{name}]"}


def built_from_many_calls(*names: str) -> str:
    helper = '{{- define "hex" }}{{ range until 20 }}{{ randInt 0 16 | printf "%x" }}{{ end }}{{ end }}\n'
    return helper + keys(*names, value='include "hex" .')


QUESTIONS = {
    "longer password": (keys("word"), keys("word", value="randAlpha 10"), "the arguments of its random function"),
    "replaced user of a loop": (loop("other", "word"), loop("other", "guest"), "drop the generated value of word in"),
    "replaced only user of a loop": (loop("word"), loop("guest"), "generate a new one for guest in Secret default/db"),
    "replaced only Secret of a loop": (secret_for_each_user("db"), secret_for_each_user("guest"), "drop the generated"),
    "new section above an edited one": (
        text("db:", f"  password: {{{{ {WORD} }}}}"),
        text("cache:", f"  password: {{{{ {WORD} }}}}", "db:", "  port: 5432", f"  password: {{{{ {WORD} }}}}"),
        "drop the generated value of word in",
    ),
    "renamed key in a renamed template": (
        chart(a=keys("db-password")),
        chart(b=keys("password", value="uuidv4")),
        "drop the generated value of db-password in",
    ),
    "shifted helper with many calls": (
        built_from_many_calls("word"),
        built_from_many_calls("a", "word"),
        "another value",
    ),
}


def users_of(names: str) -> str:
    return "(list " + " ".join(f'"{name}"' for name in names.split()) + ")"


def numbered_secrets(names: str) -> str:
    secret = secret_with("stringData: {username: {{ $user }}, password: {{ randAlpha 9 }} }", name="db-{{ $i }} ")
    return f"{{{{ range $i, $user := {users_of(names)} }}}}\n---\n{secret}\n{{{{ end }}}}"


def parallel_lists(names: str) -> str:
    passwords = (
        f"{{{{ range $i, $_ := {users_of(names)} }}}}{{{{ if $i }}}},{{{{ end }}}}{{{{ randAlpha 9 }}}}{{{{ end }}}}"
    )
    return secret_with("stringData:", f"  client-users: {names.replace(' ', ',')}", f"  client-passwords: {passwords}")


def json_list(names: str) -> str:
    build = f'{{{{ $all := list }}}}{{{{ range {users_of(names)} }}}}{{{{ $all = append $all (dict "name" . "password" (randAlpha 9)) }}}}'  # noqa: E501 - one template
    return secret_with(f"{build}{{{{ end }}}}", "stringData:", "  users.json: {{ toJson $all | quote }}")


def yaml_list(names: str) -> str:
    return text(f"{{{{- range {users_of(names)} }}}}", "- name: {{ . }}", "  password: {{ randAlpha 9 }}", "{{- end }}")


def services(*names: str, value: str = WORD) -> dict[str, str]:
    """A chart with a file and a Secret for each service. All of them have the user `admin`."""
    return chart(**{name: keys("password", value=value, name=name) + "  username: admin\n" for name in names})
