name: Probe report
description: Share what `aruba-hooks probe` found in your Aruba Cloud account, also if it found no problem.
body:
  - type: markdown
    attributes:
      value: >-
        **Issues are public, so do not paste secrets**, such as the values of `ARUBA_CLIENT_ID` and
        `ARUBA_CLIENT_SECRET`, or a token. If you have posted a secret, replace it, because editing the issue does not
        erase it. Attach only `probe-report.json`, which contains field names, types, states and the anonymized errors
        of failed steps. The journal and the output in your terminal can contain the IDs of your resources.
  - type: input
    id: command
    attributes:
      label: Command
      description: Give the options that you used, without environment variables and project IDs.
      placeholder: aruba-hooks probe --network
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: Give the output of `aruba-hooks --version`, or your commit.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: Report
      description: Read `probe-report.json`, especially the errors under `failures`, and then drag it into this field.
    validations:
      required: true
  - type: textarea
    id: notes
    attributes:
      label: What else did you notice?
      description: >-
        Give the exit code. If the probe printed lines with `left:`, delete those resources now, because they may be
        billed, and name their kinds here.
  - type: checkboxes
    id: secrets
    attributes:
      label: Secrets
      options:
        - label: I have checked that this issue and its attachment contain no secrets.
          required: true
