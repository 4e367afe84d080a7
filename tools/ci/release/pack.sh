#!/usr/bin/env bash
# Packs halab for a release, and prints the name of the tarball. Only the package.json in the tarball names the repository
# and lacks `private`, so a checkout has no owner's name and cannot be published by mistake.
set -euo pipefail
cd "$(dirname "$0")/../../.."
url=https://github.com/${GITHUB_REPOSITORY:?must be OWNER/REPO}

folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
# `--silent` would hide why a build has failed.
tarball=$(npm pack --loglevel=error --pack-destination "$folder" | tail -n 1)
tar -xzf "$folder/$tarball" -C "$folder"
(
  cd "$folder/package"
  npm pkg delete private
  npm pkg set repository.type=git "repository.url=git+$url.git" "homepage=$url#readme" "bugs=$url/issues"
) >&2
tar -tzf "$folder/$tarball" |
  tar -czf "$tarball" -C "$folder" --owner=0 --group=0 --numeric-owner --verbatim-files-from --files-from -
echo "$tarball"
