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
  - search: {lang: [en, it]}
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
      - Overview: repository/README.md
      - Local mode: start/local-mode.md
      - A shop with dev and prod: start/shop.md
      - start/limits.md
      - start/faq.md
      - start/glossary.md
      - contents.md
  - Cloud resources:
      - Tutorial: cloud/tutorial.md
      - With a Component or GitOps: cloud/with-gitops.md
      - Servers:
          - cloud/user-data.md
          - cloud/resize-server.md
          - cloud/rebuild-server.md
          - cloud/schedule.md
      - Networks:
          - cloud/firewall.md
          - cloud/peering.md
          - cloud/vpn.md
      - Managed services:
          - cloud/database.md
          - cloud/kubernetes.md
      - Keep your data:
          - cloud/backups.md
          - cloud/download-backup.md
          - cloud/volume-backups.md
          - cloud/rename.md
          - cloud/undelete.md
      - Existing resources:
          - cloud/import.md
          - cloud/from-terraform.md
          - cloud/from-go-operator.md
      - How it works: cloud/how-it-works.md
      - Reference:
          - Kinds: [reference/kinds/*]
          - reference/catalog.md
          - reference/needs.md
          - reference/manifests.md
          - reference/annotations.md
          - reference/phases.md
          - reference/messages.md
          - reference/secrets.md
          - reference/backups.md
          - reference/resizing.md
          - reference/deletion.md
          - reference/adoption.md
          - reference/go-operator.md
  - Applications:
      - Tutorial: apps/tutorial.md
      - Deploy:
          - apps/helm-chart.md
          - apps/kustomize.md
          - apps/git.md
          - apps/secrets.md
          - apps/order.md
          - apps/other-cluster.md
      - Change safely:
          - apps/preview.md
          - apps/pipeline.md
          - apps/rollback.md
          - apps/drift.md
          - apps/protect-data.md
          - apps/reorganise.md
          - apps/describe-kind.md
      - Existing applications:
          - apps/from-helm.md
          - apps/from-flux.md
          - apps/from-sap.md
      - How it works: apps/how-it-works.md
      - Reference:
          - Kinds: [reference/component-operator/kinds/*]
          - reference/component-operator/states.md
          - reference/component-operator/annotations.md
          - reference/component-operator/sources.md
          - reference/component-operator/charts.md
          - reference/component-operator/upgrades.md
          - reference/component-operator/templates.md
          - reference/component-operator/release.md
          - reference/component-operator/post-build.md
          - reference/component-operator/applying.md
          - reference/component-operator/deletion.md
          - reference/component-operator/rollback.md
          - reference/component-operator/kind-descriptions.md
          - reference/component-operator/plan.md
          - reference/component-operator/permissions.md
          - reference/component-operator/takeover.md
          - reference/component-operator/flux-fields.md
          - reference/component-operator/sap.md
  - Both together:
      - together/check.md
      - A server and its application: together/environment.md
      - A whole platform: together/platform.md
  - Operate:
      - Install and upgrade:
          - operate/install.md
          - operate/install-with-helm.md
          - operate/install-without-helm.md
          - operate/gitops.md
          - operate/proxy.md
          - operate/upgrade.md
          - operate/uninstall.md
      - Monitor:
          - operate/monitor.md
          - operate/notifications.md
      - Back up:
          - operate/restore-cloud.md
          - operate/restore-components.md
          - operate/restore-both.md
          - operate/move-project.md
      - Teams and security:
          - operate/teams-cloud.md
          - operate/teams-components.md
          - operate/vault.md
          - operate/tls.md
          - operate/rotate.md
      - Capacity:
          - operate/sizing.md
          - operate/performance.md
      - Reference:
          - reference/advice.md
          - reference/installation.md
          - reference/strict.md
          - reference/security.md
          - reference/outages.md
          - reference/restores.md
          - Aruba Cloud operator:
              - Settings: reference/settings.md
              - Helm values: repository/helm/aruba-cloud-operator/README.md
              - Metrics: reference/metrics.md
          - Component operator:
              - Settings: reference/component-operator/settings.md
              - Helm values: repository/helm/component-operator/README.md
              - Metrics: reference/component-operator/metrics.md
              - reference/component-operator/notifications.md
  - Commands:
      - Overview: reference/commands.md
      - reference/commands/common-options.md
      - reference/commands/*
  - Troubleshooting: troubleshooting.md
  - Project:
      - Changelog: repository/CHANGELOG.md
      - repository/CONTRIBUTING.md
      - repository/TESTING.md
      - repository/RELEASING.md
      - repository/SECURITY.md
      - architecture.md
      - Background: [background/*]
      - Italiano:
          - Panoramica: it/README.md
          - it/local-mode.md
          - it/web-server.md
          - it/how-it-works.md
