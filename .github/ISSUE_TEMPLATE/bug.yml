name: Bug report
description: An operator or a command does something wrong.
body:
  - type: markdown
    attributes:
      value: >-
        **Issues are public, so do not paste secrets.** Remove API keys, tokens, passwords, kubeconfigs and the data of
        Secrets from all manifests, values and output. If you have posted a secret, replace it, because editing the
        issue does not erase it. Report a vulnerability privately, as SECURITY.md describes.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Say first whether data was lost, or a cloud resource was created or deleted by mistake.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we reproduce it?
      description: Give the smallest manifests and the commands. Say whether it also happens in `aruba-hooks local`.
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: Output
      description: >-
        Paste the output of `aruba-hooks why` for the object, that of `aruba-hooks doctor`, and the lines of the
        operator's log that concern the problem. For a cloud object, run `why` with `--show-requests`.
      render: text
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: >-
        Give the output of `aruba-hooks --version` or your commit, the versions of Kubernetes and Metacontroller, and
        the tool with which you installed the operators.
    validations:
      required: true
  - type: checkboxes
    id: secrets
    attributes:
      label: Secrets
      options:
        - label: I have checked that this report contains no secrets.
          required: true
