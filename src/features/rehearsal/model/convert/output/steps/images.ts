import type { Part } from './part.ts';

/** A Dockerfile that copies a whole folder takes the passwords along, which did no harm while the image stayed on its server. */
export const images: Part = (said) => `vet() {
  local image id file sums
  for image; do
    id=$(docker create "$image" true)
    sums=$(docker export "$id" | tar -x --wildcards --to-command=sha256sum "\${private[@]/#*\\//*}" 2>/dev/null) || true
    docker rm -v "$id" >/dev/null
    for file in "\${private[@]}"; do
      if [ ! -s "$file" ] || grep -qsxF "$file" pushable.txt; then continue; fi
      [[ $sums != *"$(sha256sum < "$file")"* ]] || fail ${said('privateFile')}
    done
  done
}`;
