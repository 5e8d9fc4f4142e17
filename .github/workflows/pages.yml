# Publishes the site on GitHub Pages: after each push to main that passes `ci`, or when you start it by hand on main.
#
# Only the tip of main is deployed. `deploy-pages` names a deployment after GITHUB_SHA, which after `ci` is the tip of
# main, whichever commit was tested. And Pages keeps the first site of each name. So a slow run for an older commit could
# take the newer one's name, and its site would stay. Read, not run: https://github.com/actions/deploy-pages/issues/383
name: pages

on:
  workflow_dispatch:
  workflow_run:
    workflows: [ci]
    branches: [main]
    types: [completed]

permissions:
  contents: read

jobs:
  build:
    # A pull request's branch can be called main, too.
    if: >-
      (github.event_name == 'workflow_dispatch' && github.ref == 'refs/heads/main') ||
      (github.event.workflow_run.conclusion == 'success' && github.event.workflow_run.event == 'push' &&
      github.event.workflow_run.head_sha == github.sha)
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
      pages: read
    steps:
      - id: pages
        uses: actions/configure-pages@45bfe0192ca1faeb007ade9deae92b16b8254a0d # v6.0.0
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26.15.1
      - run: rustup toolchain install
      - run: cargo xtask build --base "${BASE%/}/" --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
        env:
          BASE: ${{ steps.pages.outputs.base_url }}
      - name: Execute the lessons
        run: target/debug/fencelab-site --lessons lessons --check
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: target/site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    # Not for the whole workflow: there, a run that is about to be skipped would cancel the tip's waiting run.
    concurrency: pages
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: main
        name: See whether main has moved on since this run began
        run: |
          tip=$(gh api "repos/$GITHUB_REPOSITORY/git/ref/heads/main" --jq .object.sha)
          echo "tip=$tip" >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}
      - id: deploy
        if: steps.main.outputs.tip == github.sha
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
