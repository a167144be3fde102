import type { Cause } from '../cause.ts';
import { addToService, laterUpdate, withoutRollback } from '../changes.ts';
import { remarks } from '../remarks.ts';

const writable = ['/var/cache/nginx', '/run'];
/** The mounts in the stack file, as the replacement of a `sed` command. */
const mounts = writable.map((target) => `\\n      - type: tmpfs\\n        target: ${target}`).join('');

export const readOnlyRoot: Cause = {
  id: 'read-only-root',
  level: 2,
  lesson: 'volumes',
  area: 'entry',
  fits: ({ services }) => services.proxy !== undefined,
  details: () => ({
    inject: { edits: [addToService('proxy', '    read_only: true\n')], commands: [laterUpdate('proxy')] },
    commit: 'Harden the proxy',
    symptom: { failure: 'refused', extent: 'all' },
    remarks: remarks.security,
    title: {
      en: "nginx couldn't start on a read-only file system",
      ko: '읽기 전용 파일 시스템에서 nginx가 시작되지 못했어요',
    },
    event: {
      en: '`{proxy}` is hardened with `read_only: true`.',
      ko: '보안을 강화하려고 `{proxy}` 서비스에 `read_only: true`를 설정해요.',
    },
    explanation: withoutRollback({
      en: "With `read_only: true`, a container can write only to its mounts. nginx creates temporary folders in `/var/cache/nginx` and a PID file in `/run` when it starts, and exits if it can't. With `parallelism: 0`, the update had replaced all tasks at once.",
      ko: '`read_only: true`인 컨테이너는 마운트한 경로에만 쓸 수 있어요. nginx는 시작할 때 `/var/cache/nginx`에 임시 폴더를, `/run`에 PID 파일을 만드는데, 만들지 못하면 종료돼요. `parallelism: 0`이라 모든 태스크가 한꺼번에 교체됐고요.',
    }),
    prevention: {
      en: 'Try the image with `docker run --read-only` first, and mount a tmpfs on each path that it writes to.',
      ko: '먼저 `docker run --read-only`로 이미지를 실행해 보고, 쓰기가 필요한 경로마다 tmpfs를 마운트하세요.',
    },
    hints: [
      {
        en: 'The service that accepts the connections keeps exiting. Read its log.',
        ko: '연결을 받아야 할 서비스가 계속 종료돼요. 로그를 읽어 보세요.',
      },
      {
        en: '`{proxy}` has a read-only root file system, but nginx must write to `/var/cache/nginx` and `/run`.',
        ko: '`{proxy}` 서비스의 루트 파일 시스템은 읽기 전용인데, nginx는 `/var/cache/nginx`와 `/run`에 쓸 수 있어야 해요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 2 {proxy}',
        purpose: { en: 'Read why nginx exits.', ko: 'nginx가 종료되는 이유를 읽어요.' },
      },
    ],
    evidence: 'Read-only file system|read_only: true|"ReadOnly": ?true',
    repairs: [
      {
        name: { en: 'Mount a tmpfs on the two paths.', ko: '두 경로에 tmpfs를 마운트하세요.' },
        commands: [`sed -i 's|read_only: true|&\\n    volumes:${mounts}|' {file}`, '{deploy}'],
      },
      {
        name: { en: 'Make the file system writable for now.', ko: '우선 읽기 전용 설정을 빼세요.' },
        commands: ["sed -i '/read_only: true/d' {file}", '{deploy}'],
      },
    ],
    workarounds: [
      ['docker service update -d --read-only=false {proxy}'],
      [
        'docker service update -d --mount-add type=tmpfs,dst=/var/cache/nginx --mount-add type=tmpfs,dst=/var/run {proxy}',
      ],
    ],
  }),
};
