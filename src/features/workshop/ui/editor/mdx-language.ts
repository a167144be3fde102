import { StreamLanguage } from '@codemirror/language';

/** Colors what gives a lesson's text its structure: tags, comments and code. */
export const mdxLanguage = StreamLanguage.define<{ fence: string | undefined }>({
  startState: () => ({ fence: undefined }),
  token(stream, state) {
    const fence = stream.sol() ? /^\s*(`{3,}|~{3,})/.exec(stream.string)?.[1] : undefined;
    if (fence !== undefined || state.fence !== undefined) {
      stream.skipToEnd();
      if (state.fence === undefined) state.fence = fence;
      else if (fence?.startsWith(state.fence)) state.fence = undefined;
      return 'string';
    }
    if (stream.match(/^`[^`]+`/)) return 'string';
    if (stream.match(/^\{\/\*.*?\*\/\}/)) return 'comment';
    if (stream.match(/^<\/?[A-Za-z](?:"[^"]*"|[^">])*>/)) return 'typeName';
    stream.next();
    stream.eatWhile(/[^`{<]/);
    return null;
  },
});
