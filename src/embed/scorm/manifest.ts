import type { Locale } from '../../ui/words/index.ts';
import { escapeTitle } from './names.ts';

/** What a learning system calls a package: `id` in its records, `title` on its pages. */
export interface PackageName {
  readonly id: string;
  readonly title: string;
}

/** `imsmanifest.xml`, the list of pages for a learning system: SCORM 1.2. */
export function manifest(
  { id, title }: PackageName,
  activities: readonly (PackageName & { readonly page: string })[],
  locale: Locale,
  files: readonly string[],
): string {
  const items = activities.map(
    (activity) => `      <item identifier="item-${activity.id}" identifierref="page-${activity.id}">
        <title>${escapeTitle(activity.title)}</title>
      </item>`,
  );
  const resources = activities.map(
    (
      activity,
    ) => `    <resource identifier="page-${activity.id}" type="webcontent" adlcp:scormtype="sco" href="${activity.page}">
      <file href="${activity.page}"/>
      <dependency identifierref="shared"/>
    </resource>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="swarmbox-${id}-${locale}" version="1.0"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${escapeTitle(title)}</title>
${items.join('\n')}
    </organization>
  </organizations>
  <resources>
${resources.join('\n')}
    <resource identifier="shared" type="webcontent" adlcp:scormtype="asset">
${files.map((file) => `      <file href="${file}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}
