# `make docs` builds this site. It needs no network, and its pages load nothing from other hosts.
site_name: Aruba Cloud and Component operators
site_description: Kubernetes operators for Aruba Cloud and for your applications
site_dir: dist/site
use_directory_urls: false
strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
hooks: [tools/docs/site/build.py]
plugins:
  - search:
      # The separator applies to pages and to queries. Each word of a query matches as a prefix, which bypasses the theme's own
      # filters for stop words and endings: "in" would find "install". So the separator has three parts: punctuation, stop words
      # and endings. With these, "how to destroy" finds `prevent_destroy`, and "deletion" finds "delete".
      separator: "[\\s\\-_,:;!?=\\[\\](){}\"'`/.|*]+|&[a-z]+;\
        |\\b(?:[Aa]n?|[Ii]|[Hh]ow|[Ww]hat|[Ww]here|[Ww]hich|[Cc]an|[Dd]o|does|and|are|as|at|be|but|by|for|from|if|in|into|[Ii]s|it|my|not\
        |of|on|or|that|the|there|to|use|when|with|without|about|between|now|per|should|using|via|want|we|you|your)\\b\
        |(?<=[a-z]{4})(?:ing|ion|ed|e|s)+\\b"
      # The theme's own filter for stop words would drop words from the pages that it leaves in a query.
      pipeline: []
      # tools/docs/site/ranking.js orders the results. These weights decide among sections that it finds equal.
      fields: {title: {boost: 10}}
extra_css: [site.css]
theme:
  name: material
  font: false   # the theme would load fonts from Google
  icon: {logo: material/cloud-sync}
  features: [navigation.tabs, navigation.sections, navigation.footer, content.code.copy, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Light mode}
markdown_extensions:
  - pymdownx.highlight: {pygments_lang_class: true}
  - pymdownx.quotes: {callouts: true}   # the alerts of GitHub, such as `> [!WARNING]`
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}   # the anchors of GitHub

# The order is the reader's. A new page needs an entry, or a pattern that matches it; otherwise the build fails.
# repository/ has the files outside docs/ that pages link to.
nav:
  - Start:
      - Home: README.md
      - start/get-started.md
      - A shop with dev and prod: start/shop.md
      - start/limits.md
      - start/faq.md
      - start/glossary.md
      - Changelog: repository/CHANGELOG.md
      - repository/SECURITY.md
      - contents.md
  - Cloud resources:
      - How it works: cloud/how-it-works.md
      - cloud/servers.md
      - cloud/networks.md
      - cloud/database.md
      - cloud/kubernetes.md
      - cloud/backups.md
      - cloud/rename.md
      - cloud/import.md
      - cloud/from-go-operator.md
      - Reference:
          - Kinds: [reference/kinds/*]
          - reference/catalog.md
          - reference/needs.md
          - reference/manifests.md
          - reference/annotations.md
          - reference/phases.md
  - Applications:
      - How it works: apps/how-it-works.md
      - reference/component-operator/spec.md
      - apps/charts.md
      - apps/secrets.md
      - apps/many-components.md
      - apps/upgrades.md
      - apps/releases.md
      - apps/other-cluster.md
      - apps/cloud-objects.md
      - apps/from-helm.md
      - apps/from-flux.md
      - apps/from-argo.md
      - apps/from-sap.md
      - Reference:
          - Kinds: [reference/component-operator/kinds/*]
          - reference/component-operator/states.md
          - reference/component-operator/annotations.md
          - reference/component-operator/templates.md
          - reference/component-operator/limits.md
          - reference/component-operator/kept-fields.md
          - reference/component-operator/permissions.md
          - reference/component-operator/kind-descriptions.md
  - Operate:
      - operate/install.md
      - operate/upgrade.md
      - operate/uninstall.md
      - operate/deletion.md
      - operate/gitops.md
      - operate/monitor.md
      - operate/restore.md
      - operate/teams.md
      - operate/vault.md
      - operate/rotate.md
      - operate/performance.md
      - Reference:
          - reference/notifications.md
          - reference/security.md
          - reference/versions.md
          - Aruba Cloud operator:
              - Settings: reference/settings.md
              - Helm values: repository/helm/aruba-cloud-operator/README.md
              - Metrics: reference/metrics.md
          - Component operator:
              - Settings: reference/component-operator/settings.md
              - Helm values: repository/helm/component-operator/README.md
              - Metrics: reference/component-operator/metrics.md
  - Commands:
      - Overview: reference/commands.md
      - reference/commands/common-options.md
      - reference/commands/*
  - Troubleshooting:
      - incident.md
      - By symptom: troubleshooting.md
      - cloud/differences.md
      - reference/messages.md
      - Reference:
          - reference/outages.md
          - reference/vault-errors.md
          - reference/advice.md
  - Italiano:
      - Panoramica: it/README.md
      - it/get-started.md
