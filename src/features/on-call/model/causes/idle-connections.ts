import type { Cause } from '../cause.ts';
import { skipMinutes } from '../changes.ts';

export const idleConnections: Cause = {
  id: 'idle-connections',
  level: 3,
  isStubborn: true,
  lesson: 'service-discovery',
  area: 'database',
  excludes: 'all',
  details: ({ image }) => ({
    own: { images: { '{image}:{tag}': { webApp: { ...image.webApp, fragilePool: true } } } },
    // As reported in moby/moby#31208.
    inject: { commands: [skipMinutes(50)] },
    symptom: { failure: 'error', extent: 'some', isOnlyRecords: true },
    remarks: [{ en: 'It was very quiet until a minute ago.', ko: '조금 전까지는 접속이 거의 없었어요.' }],
    title: {
      en: 'The load balancer dropped idle database connections',
      ko: '로드 밸런서가 유휴 상태인 데이터베이스 연결을 끊었어요',
    },
    event: {
      en: 'Users return after 50 minutes in which the connections to the database were idle.',
      ko: '데이터베이스 연결이 50분 동안 쉬고 난 뒤에 사용자가 다시 들어와요.',
    },
    explanation: {
      en: "Behind a virtual IP, IPVS forgets a connection after 900 idle seconds, and tells neither end. TCP keepalives only begin after two hours. So the pool of `{web}` held dead connections, and didn't recover from using one. A restart only helps until the next quiet spell.",
      ko: '가상 IP 뒤의 IPVS는 900초 동안 쓰이지 않은 연결을 양쪽에 알리지 않고 잊어버려요. TCP keepalive는 두 시간이 지나야 시작되고요. 그래서 `{web}` 서비스의 커넥션 풀에 죽은 연결이 남았고, 그 연결을 쓴 뒤로 풀이 복구되지 않았어요. 재시작해도 다음에 한산해지면 재발해요.',
    },
    prevention: {
      en: 'Give databases `endpoint_mode: dnsrr`, or send keepalives more often than every 900 seconds. Have pools test a connection before they use it.',
      ko: '데이터베이스에는 `endpoint_mode: dnsrr`을 쓰거나 keepalive 간격을 900초보다 짧게 설정하세요. 커넥션 풀은 연결을 쓰기 전에 검사하도록 하세요.',
    },
    hints: [
      {
        en: "Read the log of `{web}`. If the database didn't close those connections, what lies between the two?",
        ko: '`{web}` 서비스의 로그를 읽어 보세요. 데이터베이스가 연결을 끊은 게 아니라면, 둘 사이에는 무엇이 있을까요?',
      },
      {
        en: 'The virtual IP of `{db}` forgets connections after 15 idle minutes. Keep them alive, or bypass it.',
        ko: '`{db}` 서비스의 가상 IP는 15분 동안 쉰 연결을 잊어버려요. 연결을 계속 살려 두거나 가상 IP를 거치지 않게 하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps {db}',
        purpose: {
          en: "Confirm that the database hasn't restarted.",
          ko: '데이터베이스가 재시작되지 않은 것을 확인해요.',
        },
      },
      {
        run: 'docker service logs --tail 2 {web}',
        purpose: { en: 'See how the connections failed.', ko: '연결이 어떻게 실패했는지 봐요.' },
      },
    ],
    evidence: 'idle connection was reset',
    repairs: [
      {
        name: {
          en: 'Send keepalives before the load balancer forgets a connection.',
          ko: '로드 밸런서가 연결을 잊기 전에 keepalive를 보내게 하세요.',
        },
        commands: [
          "sed -i 's|^    image: {image}:.*|&\\n    sysctls:\\n      net.ipv4.tcp_keepalive_time: 600|' {file}",
          '{deploy}',
        ],
      },
    ],
    workarounds: [
      ['docker service update -d --env-add DB_HOST=tasks.{db} {web}'],
      ['docker service update -q --endpoint-mode dnsrr --force {db}', 'docker service update -d --force {web}'],
    ],
  }),
};
