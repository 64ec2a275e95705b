"""Installs folders and charts with the real Flux and Helm, switches each to Components, upgrades it, and goes back.

`switch` has the steps of a case. `generated` makes a case from a seed, and `tolerated` lists the allowed differences.

`make compare-takeovers` generates `SEEDS` folders and charts, and varies the settings of their Kustomization or
HelmRelease. The folders include files that the real sops encrypts. It also installs each folder in `FOLDERS`, and each
chart below `CHARTS` with the values in its `takeover-values.yaml`. Flux's programs come from the same variables as for
`make bench`. Cases whose controller is not set are left out, and without `SOURCE_CONTROLLER` a stand-in publishes the
artifacts.

Each case runs `import`, follows the printed steps, applies all objects again, and goes back. A generated case also gets
later commits, which must have the same result as in a twin that stays with Flux or Helm. The exceptions in `tolerated`
each need a note from `import`.

- `unchanged`: The switch has changed only the tools' own metadata, and has started no Pod or hook. On the way back,
  only Helm's own hooks and random values may change objects.
- `stopped`: `import` or the Component has refused, and nothing was written. A confirmation changes objects.
- `stopped needlessly`: The same, but no object changes after the confirmation.
- `not installed`: Flux or Helm has failed to install the case.
- `FAULT`: Anything else, and any result but `unchanged` for a seed. The command exits with 1. Repeat a seed with
  `FIRST=17 SEEDS=1`.
"""
