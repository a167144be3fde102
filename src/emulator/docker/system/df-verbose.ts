import type { ContainerSummary } from '../../api/index.ts';
import { parseRfc3339, second, type Co } from '../../sim/index.ts';
import { humanDuration } from '../../text/duration.ts';
import { containerListing, containerRow } from '../container/list.ts';
import { Failure } from '../failure.ts';
import { list, type Listing, type Row } from '../format/listing.ts';
import { shortId } from '../format/text.ts';
import { humanSize } from '../format/units.ts';
import { imageListing, imageRows } from '../image/list.ts';
import type { ImageSummary } from '../image/summary.ts';
import type { Call } from '../command.ts';

/** The parts of GET /system/df that are shown. */
export interface Usage {
  readonly LayersSize: number;
  readonly Images: readonly (ImageSummary & { SharedSize: number; Containers: number })[] | null;
  readonly Containers: readonly ContainerSummary[] | null;
  readonly Volumes: readonly { Name: string; UsageData?: { Size: number; RefCount: number } | null }[] | null;
  readonly BuildCache?: readonly CacheRecord[] | null;
}

interface CacheRecord {
  readonly ID: string;
  readonly Type: string;
  readonly Size: number;
  readonly Shared: boolean;
  readonly InUse: boolean;
  readonly CreatedAt: string;
  readonly LastUsedAt?: string | null;
  readonly UsageCount: number;
}

const volumes: Listing = {
  type: '',
  headers: { Name: 'VOLUME NAME', Links: 'LINKS', Size: 'SIZE' },
  show: ['Name', 'Links', 'Size'],
};

const cache: Listing = {
  type: '',
  headers: {
    ID: 'CACHE ID',
    CacheType: 'CACHE TYPE',
    Size: 'SIZE',
    CreatedSince: 'CREATED',
    LastUsedSince: 'LAST USED',
    UsageCount: 'USAGE',
    Shared: 'SHARED',
  },
  show: ['ID', 'CacheType', 'Size', 'CreatedSince', 'LastUsedSince', 'UsageCount', 'Shared'],
};

/** `docker system df -v`: a table for each kind of object; models docker/cli formatter verboseWriteTable. */
export function* dfVerbose(call: Call, usage: Usage, cacheSize: number): Co<void> {
  const { self, flags } = call;
  const format = flags.text('format');
  if (!['', 'table'].includes(format))
    throw new Failure("docker: 'docker system df --verbose --format' is not emulated by Swarmbox");
  const now = self.clock.now;
  const ago = (at: string): string => `${humanDuration((now - (parseRfc3339(at) ?? now)) / second)} ago`;
  const images = (usage.Images ?? []).flatMap((image): Row[] => {
    // Only an image's first name is shown, and none if it has no tag.
    const [row] = imageRows({ ...image, RepoDigests: null }, now / second, false, false);
    const SharedSize = humanSize(image.SharedSize);
    return row ? [{ ...row, SharedSize, UniqueSize: humanSize(image.Size - image.SharedSize) }] : [];
  });
  const containers = (usage.Containers ?? []).map((each) => containerRow({ ...each, SizeRootFs: 0 }, now, false));
  yield* self.print('Images space usage:\n\n');
  yield* list(
    call,
    { ...imageListing, show: [...imageListing.show, 'SharedSize', 'UniqueSize', 'Containers'] },
    images,
    '',
  );
  yield* self.print('\nContainers space usage:\n\n');
  const show = ['ID', 'Image', 'Command', 'LocalVolumes', 'Size', 'RunningFor', 'Status', 'Names'];
  yield* list(call, { ...containerListing, show }, containers, '');
  yield* self.print('\nLocal Volumes space usage:\n\n');
  const used = (usage.Volumes ?? []).map(({ Name, UsageData }) => ({
    Name,
    Links: UsageData ? String(UsageData.RefCount) : 'N/A',
    Size: UsageData ? humanSize(UsageData.Size) : 'N/A',
  }));
  yield* list(call, volumes, used, '');
  yield* self.print(`\nBuild cache usage: ${humanSize(cacheSize)}\n\n`);
  const lastUsed = ({ LastUsedAt }: CacheRecord): string => LastUsedAt ?? '';
  const records = [...(usage.BuildCache ?? [])].sort((a, b) => (lastUsed(a) < lastUsed(b) ? -1 : 1));
  const rows = records.map((record) => ({
    ID: `${shortId(record.ID)}${record.InUse ? '*' : ''}`,
    CacheType: record.Type,
    Size: humanSize(record.Size, 3),
    CreatedSince: ago(record.CreatedAt),
    LastUsedSince: record.LastUsedAt ? ago(record.LastUsedAt) : '',
    UsageCount: record.UsageCount,
    Shared: record.Shared,
  }));
  yield* list(call, cache, rows, '');
}
