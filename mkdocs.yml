# `make docs` builds this site. It needs no network, and its pages load nothing from other hosts.
site_name: Aruba Cloud operator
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
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}   # the anchors of GitHub

# A page without an entry goes to the longest pattern that matches it. If none matches, the build fails.
# repository/ has the files outside docs/ that pages link to.
nav:
  - Start:
      - Home: README.md
      - Overview: repository/README.md
      - First steps: tutorial/first-steps.md
      - tutorial/*
      - explanation/how-it-works.md
      - explanation/*
  - Guides:
      - Install:
          - how-to/install.md
          - how-to/kustomize.md
          - how-to/argocd.md
      - Use and operate:
          - how-to/manifests.md
          - how-to/daily.md
          - how-to/operate.md
          - how-to/*
      - Existing resources:
          - how-to/adopt-a-project.md
          - how-to/migrate.md
      - Credentials and security:
          - how-to/vault.md
          - how-to/lock-down-tenants.md
  - Reference:
      - Kinds: [reference/kinds/*]
      - Operator:
          - reference/*
          - Helm values: repository/helm/aruba-cloud-operator/README.md
  - Components:
      - Guides: [how-to/component.md, how-to/environment.md, how-to/platform.md, how-to/component-*]
      - Reference: [reference/component-operator/*]
  - Project:
      - repository/CONTRIBUTING.md
      - repository/SECURITY.md
      - design.md
      - Background: [background/*]
  - Italiano:
      - Panoramica: it/README.md
      - Primi passi: it/first-steps.md
      - it/web-server.md
      - it/*
