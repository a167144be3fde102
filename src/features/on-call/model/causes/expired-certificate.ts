import { issueCertificate } from '../apps/clinic.ts';
import type { Cause } from '../cause.ts';

export const expiredCertificate: Cause = {
  id: 'expired-certificate',
  level: 2,
  isStubborn: true,
  lesson: 'secrets',
  area: 'entry',
  fits: ({ name }) => name === 'clinic',
  details: () => ({
    // A certificate can't be made to expire at a given second, so the service is created again with one that already has.
    inject: {
      commands: [
        'docker service rm {proxy} && docker secret rm site_cert_v1',
        `cd {folder} && ${issueCertificate(0)} && docker secret create site_cert_v1 tls/site.crt`,
        `cd {folder} && {deploy} && sleep 5 && ${issueCertificate(90)}`,
      ],
    },
    history: ['cd {folder}', 'openssl x509 -in tls/site.crt -noout -dates'],
    symptom: { failure: 'certificate', extent: 'all' },
    title: { en: 'The renewed certificate never reached the proxy', ko: '갱신한 인증서가 프록시에 반영되지 않았어요' },
    event: {
      en: 'The certificate in the secret `site_cert_v1` expires. The renewed one is only on disk.',
      ko: '`site_cert_v1` 시크릿에 든 인증서가 만료돼요. 갱신한 인증서는 디스크에만 있어요.',
    },
    explanation: {
      en: "A secret is a copy of a file, made when the secret is created, and it never changes. Renewing `tls/site.crt` therefore did nothing for `{proxy}`, which kept presenting the old certificate. Restarting or redeploying doesn't help until the service refers to a new secret.",
      ko: '시크릿은 만들 때의 파일 내용을 복사한 것이고, 그 뒤로는 바뀌지 않아요. 그래서 `tls/site.crt` 파일을 갱신해도 `{proxy}` 서비스는 계속 예전 인증서를 내보냈어요. 서비스가 새 시크릿을 참조하기 전에는 재시작하거나 다시 배포해도 소용없어요.',
    },
    prevention: {
      en: 'Make the renewal script create a new secret and update the service. Monitor the expiry date of the certificate that the site serves, not of the file.',
      ko: '갱신 스크립트가 새 시크릿을 만들고 서비스까지 업데이트하게 하세요. 만료일은 파일이 아니라 사이트가 실제로 내보내는 인증서로 모니터링하세요.',
    },
    hints: [
      {
        en: 'Ask `curl` what it dislikes about the connection. Then find out where the proxy gets that from.',
        ko: '`curl`이 왜 연결을 거부하는지 읽어 보세요. 그다음 프록시가 그것을 어디에서 가져오는지 찾아보세요.',
      },
      {
        en: 'The certificate in the secret has expired, but `{folder}/tls/site.crt` is valid. Secrets are immutable, so you need a new one.',
        ko: '시크릿에 든 인증서는 만료됐지만 `{folder}/tls/site.crt` 파일은 유효해요. 시크릿은 수정할 수 없으니 새로 만들어야 해요.',
      },
    ],
    diagnosis: [
      {
        run: 'openssl x509 -noout -dates -in {folder}/tls/site.crt',
        purpose: {
          en: 'Check the dates of the certificate on disk.',
          ko: '디스크에 있는 인증서의 유효 기간을 확인해요.',
        },
      },
      {
        run: 'curl -sS {url}',
        purpose: {
          en: 'See why clients reject the one that the site serves.',
          ko: '사이트가 내보내는 인증서를 클라이언트가 거부하는 이유를 봐요.',
        },
      },
    ],
    evidence: 'certificate (has )?expired',
    repairs: [
      {
        name: {
          en: 'Put the renewed certificate in a new secret, and deploy the stack with it.',
          ko: '갱신한 인증서로 새 시크릿을 만들고, 그 시크릿으로 스택을 배포하세요.',
        },
        commands: [
          'docker secret create site_cert_v2 {folder}/tls/site.crt',
          "sed -i 's/site_cert_v1/site_cert_v2/' {file}",
          '{deploy}',
        ],
      },
    ],
    workarounds: [
      [
        'docker secret create renewed {folder}/tls/site.crt',
        'docker service update -d --secret-rm site_cert_v1 --secret-add source=renewed,target=site.crt {proxy}',
      ],
    ],
  }),
};
