// The visibility that each template of a space suggests.
import type { Schemas } from "../../../api/types";

const PUBLIC_TEMPLATES: readonly string[] = [
  "TOKEN_COMMUNITY",
  "NEIGHBOURHOOD_BUDGET",
] satisfies Schemas["SpaceTemplate"][];

/** The visibility that the form preselects. The API's own default is public. */
export function suggestedVisibility(template = ""): Schemas["Visibility"] {
  return PUBLIC_TEMPLATES.includes(template) ? "PUBLIC" : "PRIVATE";
}
