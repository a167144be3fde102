# Publishes the course on GitHub Pages. In the repository's settings, set Pages > Source to "GitHub Actions".
name: Publish the course

on:
  push:
    branches: [main, master]
  workflow_dispatch:

permissions:
  contents: read
  pages: read

concurrency: pages

env:
  # A tarball or a git address. The name "swarmbox" on npm belongs to somebody else, so never install that.
  SWARMBOX_PACKAGE: PACKAGE_PLACEHOLDER

jobs:
  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - id: pages
        uses: actions/configure-pages@v6
      - run: npm install --no-save "$SWARMBOX_PACKAGE"
      - run: npx --no -- swarmbox prove .
      - run: npx --no -- swarmbox build . --out site --url "$SITE_URL"
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
