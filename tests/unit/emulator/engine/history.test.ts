import { expect, test } from 'vitest';
import { createLab } from '../../../../src/library/index.ts';

test.each(['nginx', 'mine'])('the history of %s gives its layers a size, but not its command', async (image) => {
  const lab = createLab({ swarm: false });
  await lab.run(`printf 'FROM nginx\\nENV A=1' | docker build -t mine -`);
  const { stdout } = await lab.run(`docker history --no-trunc --format '{{.Size}} {{.CreatedBy}}' ${image}`);
  expect(stdout).toContain('0B CMD ["nginx" "-g" "daemon off;"]\n73.6MB COPY ');
});
