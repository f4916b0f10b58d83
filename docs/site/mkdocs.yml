site_name: REChain DAO
site_dir: ../../target/docs
strict: true
# Pages keep their folders, so relative links in raw HTML work as on GitHub.
use_directory_urls: false
# repository.py adds the pages and the navigation.
docs_dir: static
hooks: [repository.py, github_markdown.py]
watch: [.., ../../README.md]
validation:
  links: {absolute_links: warn, anchors: warn, unrecognized_links: warn}
theme:
  name: material
  font: false
  palette: {primary: custom}
  features: [content.code.copy, search.highlight]
extra_css: [manual.css]
plugins: [search]
markdown_extensions:
  - sane_lists
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
