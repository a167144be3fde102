import type { GradingTools } from '../../model/marks/grade-submission.ts';

/** Tools whose labs fail as soon as the grading is cancelled, which makes the grader close them and return. */
export const cancellableTools = (tools: GradingTools, cancelled: AbortSignal): GradingTools => ({
  ...tools,
  openLab: () => {
    cancelled.throwIfAborted();
    const port = tools.openLab();
    return {
      ...port,
      listen: (listener) => {
        const fail = (): void => listener({ type: 'failed', message: 'cancelled' });
        const stop = port.listen(listener);
        if (cancelled.aborted) queueMicrotask(fail);
        else cancelled.addEventListener('abort', fail);
        return () => {
          cancelled.removeEventListener('abort', fail);
          stop();
        };
      },
    };
  },
});
