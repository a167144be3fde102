name: Test

on:
  pull_request:
  # pages.yml and release.yml call this workflow for `main` and for tags.
  push:
    branches-ignore: [main]
  workflow_call:
    inputs:
      full:
        description: Whether to run the full tier too
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.full && 240 || 60 }}
    # .ci/install needs Debian and root.
    container:
      image: node:26-bookworm
      # The full tier runs a real swarm in namespaces of its own.
      options: --init --shm-size=2g ${{ inputs.full && '--privileged' || '' }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The full tier installs the package from a clone of this checkout.
          fetch-depth: 0
      # Git and Firefox refuse to work in folders of the runner's user.
      - run: chown -R root:root "$GITHUB_WORKSPACE" "$HOME"
      - name: Install the Docker clients that ours is compared with
        run: |
          for version in 28.2.2 29.5.2; do
            folder="/opt/docker-client-${version%%.*}/bin"
            mkdir -p "$folder"
            curl -fsSL "https://download.docker.com/linux/static/stable/x86_64/docker-$version.tgz" |
              tar -xz -C "$folder" --strip-components=1 docker/docker
          done
          echo /opt/docker-client-28/bin >> "$GITHUB_PATH"
      - if: ${{ !inputs.full }}
        run: .ci/run
      - if: inputs.full
        uses: mamba-org/setup-micromamba@v2
      - if: inputs.full
        run: |
          .ci/install full
          npm ci --no-audit --no-fund
          npm run test:full
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ github.run_attempt }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 14
