# Publishes the whole gallery on GitHub Pages. In the repository's settings, the source of Pages must be "GitHub Actions".
name: pages
on:
  workflow_dispatch:
permissions:
  contents: read
  pages: write
  id-token: write
concurrency: pages
jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install
      - run: cargo run --locked --release --bin fencepost-model -- gallery --out target/gallery
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/gallery
      - uses: actions/deploy-pages@v5
        id: deployment
