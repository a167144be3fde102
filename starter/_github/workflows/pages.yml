# Publishes the course on GitHub Pages. In the repository's settings, set Pages > Source to "GitHub Actions".
name: Publish the course

on:
  push:
    branches: [main, master]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: pages

env:
  # A tarball or a git address. The name "swarmbox" on npm belongs to somebody else, so never install that.
  SWARMBOX_PACKAGE: PACKAGE_PLACEHOLDER

jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - id: pages
        uses: actions/configure-pages@v5
      - run: npm install --no-save "$SWARMBOX_PACKAGE"
      - run: npx --no -- swarmbox prove .
      - run: npx --no -- swarmbox build . --out site --url "$SITE_URL"
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v3
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v4
