import * as terminalCss from '../lab/terminal/terminal.module.css';

/** Whether the focus is in a terminal, an editor, a text field or a framed page, where taking it away would lose keys. */
export const isTyping = (): boolean =>
  document.activeElement?.closest(
    `.${terminalCss.screen}, .monaco-editor, iframe, textarea, input:not([type=radio], [type=checkbox], [type=range])`,
  ) != null;
