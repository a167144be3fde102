/**
 * A constructed style sheet, because a page's Content-Security-Policy does not restrict those. The page's own rules for
 * the element take precedence.
 *
 * A lesson's text is above the lab in frames of less than 1000 pixels within their border, which takes more height.
 *
 * The minimum width is for places that are as wide as their content: an element whose size is contained has none.
 */
export const styles = new CSSStyleSheet();
styles.replaceSync(`:host { display: block; margin: 1em 0; container-type: inline-size; min-width: min(100%, 300px) }
iframe { display: block; box-sizing: border-box; width: 100%; border: 1px solid #768389; border-radius: 6px; color-scheme: normal; height: 420px }
:host(:is([text=full], [incident], [diagram])) iframe { height: 580px }
@container (max-width: 1001px) { :host([text=full]) iframe { height: 680px } }
@container (max-width: 560px) { iframe { height: 560px } :host(:is([text=full], [incident], [diagram])) iframe { height: 680px } }
slot, pre { display: none }
slot.shown { display: contents }
pre { white-space: pre-wrap }
@media print {
  iframe:not(.there) { display: none }
  iframe:not(.there) ~ slot { display: contents }
  iframe:not(.there) ~ pre { display: block }
}`);
