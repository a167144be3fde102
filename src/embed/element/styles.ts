/** The width of the frame's border. */
export const border = 1;

/**
 * A constructed style sheet, because a page's Content-Security-Policy does not restrict those. The page's own rules for
 * the element take precedence.
 *
 * In a narrow frame, a lesson's text is above the lab, which takes more height.
 *
 * The minimum width is for places that are as wide as their content: an element whose size is contained has none.
 */
export const styles = new CSSStyleSheet();
styles.replaceSync(`:host { display: block; margin: 1em 0; container-type: inline-size; min-width: min(100%, 300px) }
iframe { display: block; box-sizing: border-box; width: 100%; border: ${border}px solid #768389; border-radius: 6px; color-scheme: normal; height: 100% }
div { height: 420px }
:host(:is([text=full], [incident], [diagram], [experiment])) div { height: 580px }
@container (max-width: 1001px) { :host([text=full]) div { height: 680px } }
@container (max-width: 560px) { div { height: 560px } :host(:is([text=full], [incident], [diagram])) div { height: 680px } }
@media print { div { min-height: var(--print) } }
slot, pre { display: none }
slot.shown { display: contents }
p { overflow-wrap: anywhere }
pre { white-space: pre-wrap }
@media print {
  div:not(.there) { display: none }
  div:not(.there) ~ slot { display: contents }
  div:not(.there) ~ pre { display: block }
}`);
