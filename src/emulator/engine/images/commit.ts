import { ApiError } from '../../api/index.ts';
import type { ImageConfig } from '../../host/index.ts';
import { sourceOf } from '../../host/archives/tar-files.ts';
import type { Co } from '../../sim/index.ts';
import { flag } from '../api/query.ts';
import type { Answer, Call } from '../api/call.ts';
import { sizesOf, withLayers } from '../containers/changes.ts';
import type { Container } from '../containers/container.ts';
import { pause, unpause } from '../containers/lifecycle.ts';
import type { Daemon } from '../daemon.ts';
import { configured } from './build/config.ts';
import { parseDockerfile } from './build/dockerfile.ts';
import { announce, contentId, makeImage, nameImage } from './make.ts';
import { requireReference } from './registry.ts';

/** POST /commit: creates an image from a container's files and configuration (models moby daemon/commit.go). */
export function* commitContainer(daemon: Daemon, { query }: Call): Co<Answer> {
  const container = daemon.containers.get(query.get('container') ?? '');
  const repo = query.get('repo') ?? '';
  const ref = repo === '' ? undefined : requireReference(`${repo}:${query.get('tag') || 'latest'}`);
  const config = (query.get('changes') ?? '')
    .split('\n')
    .filter((line) => line.trim() !== '')
    .reduce(changed, configOf(container));
  const paused = flag(query, 'pause') && container.status === 'running';
  if (paused) pause(daemon, container);
  const createdBy = container.argv.join(' ');
  const base = container.image.remote.layers;
  const image = makeImage(daemon, {
    config,
    source: withLayers(daemon, container, (files) => sourceOf(files)),
    layers: [
      ...base,
      {
        id: contentId('commit', `${container.id} ${daemon.clock.now}`),
        size: sizesOf(daemon, container).SizeRw,
        createdBy,
      },
    ],
    created: daemon.clock.now,
  });
  announce(daemon, image);
  if (ref) nameImage(daemon, image, ref);
  const attributes = {
    comment: query.get('comment') ?? '',
    imageID: image.id,
    imageRef: ref ? `${ref.name}:${ref.tag}` : '',
  };
  daemon.events.emit('container', 'commit', container.id, container.attributes(attributes));
  if (paused) unpause(daemon, container);
  return { status: 201, body: { Id: image.id } };
}

/** Applies a `--change` option, which is one instruction of a Dockerfile. */
export function changed(config: ImageConfig, line: string): ImageConfig {
  const step = parseDockerfile(`FROM scratch\n${line}`).stages[0]?.steps[0];
  const after = step && configured(config, step);
  // Models validCommitCommands of moby builder/dockerfile.
  if (!after || ['MAINTAINER', 'SHELL'].includes(step.name))
    throw new ApiError(400, `${line.trim().split(/\s/)[0]?.toLowerCase()} is not a valid change command`);
  return after.config;
}

function configOf({ config }: Container): ImageConfig {
  const { Cmd, Entrypoint, WorkingDir, User, StopSignal, Volumes } = config;
  const health = config.Healthcheck;
  return {
    Env: config.Env,
    ...(Cmd ? { Cmd } : {}),
    ...(Entrypoint ? { Entrypoint } : {}),
    ...(WorkingDir ? { WorkingDir } : {}),
    ...(User ? { User } : {}),
    ...(StopSignal ? { StopSignal } : {}),
    ...(Volumes ? { Volumes: Object.keys(Volumes) } : {}),
    ...(Object.keys(config.ExposedPorts).length > 0 ? { ExposedPorts: Object.keys(config.ExposedPorts) } : {}),
    ...(Object.keys(config.Labels ?? {}).length > 0 ? { Labels: config.Labels } : {}),
    ...(health?.Test ? { Healthcheck: { ...health, Test: health.Test } } : {}),
  };
}
