import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Chain, WhyQuestion } from '../../lab/why/types.ts';
import { describe } from '../../why/describe.ts';
import { richText } from '../controls/RichText.tsx';
import { useLab } from '../lab/context.tsx';
import type { Messages } from '../words/index.ts';
import { drillScript } from './drill-script.ts';
import type { Inquiry } from './requirements.ts';

/** The answer of Why? about a failed drill. */
export default function FailureCause({ inquiry }: { inquiry: Inquiry; t: Messages }): JSX.Element | null {
  const { lab, locale } = useLab();
  const { drill, report, question } = inquiry;
  const [found, setFound] = useState<{ report: Inquiry['report']; chain: Chain | undefined }>();
  const asked = JSON.stringify(question);
  useEffect(() => {
    const moment = { script: drillScript(lab, { drill, report }), until: report.end!.at };
    void lab.run?.explainAt(moment, JSON.parse(asked) as WhyQuestion).then((chain) => setFound({ report, chain }));
  }, [lab, drill, report, asked]);
  const chain = found?.report === report ? found.chain : undefined;
  if (!chain || chain.question.kind === 'unknown') return null;
  return <small>{richText(describe(chain, locale).answer)}</small>;
}
