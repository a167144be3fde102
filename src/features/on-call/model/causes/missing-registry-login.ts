import { webIsDown, type Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const registry = 'registry.corp.internal';
const release = `${registry}/{image}:{nextTag}`;
const password = 'pull-only-7391';

export const missingRegistryLogin: Cause = {
  id: 'missing-registry-login',
  level: 2,
  lesson: 'delivery',
  area: 'web',
  details: (app) => ({
    own: {
      images: { [`${registry}/{image}`]: { tags: [app.image.nextTag], webApp: app.image.webApp } },
      logins: { [registry]: `deploy:${password}` },
    },
    before: { commands: [`echo ${password} | docker login -u deploy --password-stdin ${registry}`] },
    inject: { edits: [{ service: 'web', from: '{image}:{tag}', to: release }] },
    commit: 'Release {nextTag} from the company registry',
    symptom: webIsDown(app),
    remarks: remarks.release,
    title: {
      en: 'The nodes had no login for the new registry',
      ko: '노드에 새 레지스트리의 로그인 정보가 없었어요',
    },
    event: {
      en: 'Release {nextTag}, the first from a private registry, is deployed without `--with-registry-auth`.',
      ko: '비공개 레지스트리에 처음 올린 {nextTag} 버전을 `--with-registry-auth` 없이 배포해요.',
    },
    explanation: {
      en: "`docker login` saves credentials for the `docker` command only, but it's each node's engine that pulls a task's image. Without `--with-registry-auth`, the registry turned them all away, which the tasks reported as `No such image`. The update replaced all replicas at once (`parallelism: 0`), so none was left to serve users.",
      ko: '`docker login`이 저장한 인증 정보는 `docker` 명령만 쓰는데, 태스크의 이미지는 각 노드의 엔진이 받아요. `--with-registry-auth`가 없어서 레지스트리가 모든 노드를 거부했고, 태스크에는 `No such image` 오류만 남았어요. 게다가 레플리카를 한꺼번에 교체하는 설정(`parallelism: 0`)이라 요청을 받을 태스크가 하나도 남지 않았어요.',
    },
    prevention: {
      en: 'Always deploy private images with `--with-registry-auth`. Update one replica at a time, so that a failed release stops early.',
      ko: '비공개 이미지는 항상 `--with-registry-auth`로 배포하세요. 레플리카를 하나씩 업데이트하면 잘못된 릴리스가 초반에 멈춰요.',
    },
    hints: [
      {
        en: "Read the errors of the tasks that don't start, then try the same step by hand on a worker.",
        ko: '시작하지 못하는 태스크의 오류를 읽고, 같은 작업을 워커에서 직접 해 보세요.',
      },
      {
        en: "The image exists, but the registry requires a login. You're logged in on {manager}, so send those credentials with the service.",
        ko: '이미지는 있지만 레지스트리에 로그인해야 받을 수 있어요. {manager}에는 로그인돼 있으니, 그 인증 정보를 서비스와 함께 보내세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {web}',
        purpose: { en: "See why the tasks don't start.", ko: '태스크가 시작되지 않는 이유를 봐요.' },
      },
      {
        run: "ssh {worker} docker pull $(docker service ls -f name={web} --format '{{.Image}}')",
        purpose: {
          en: "Pull the image by hand on a worker, to see the registry's answer.",
          ko: '워커에서 이미지를 직접 받아서 레지스트리의 응답을 확인해요.',
        },
      },
    ],
    evidence: 'no basic auth|could not be accessed on a reg',
    repairs: [
      {
        name: { en: 'Deploy again, with your credentials.', ko: '인증 정보와 함께 다시 배포하세요.' },
        commands: ['docker stack deploy -d --with-registry-auth -c {file} {stack}'],
      },
    ],
    workarounds: [['docker service update -d --with-registry-auth {web}'], ['docker service rollback -d {web}']],
  }),
};
