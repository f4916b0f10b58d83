// The visibility that each template of a space suggests.
import type { Schemas } from "../../../api/types";

const PUBLIC_TEMPLATES: readonly string[] = [
  "TOKEN_COMMUNITY",
  "NEIGHBOURHOOD_BUDGET",
] satisfies Schemas["SpaceTemplate"][];

/** What the form suggests. The API makes every space public unless it is told otherwise. */
export function suggestedVisibility(template = ""): Schemas["Visibility"] {
  return PUBLIC_TEMPLATES.includes(template) ? "PUBLIC" : "PRIVATE";
}
