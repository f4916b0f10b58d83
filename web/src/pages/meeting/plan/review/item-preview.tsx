import { SubjectText } from "../../core/subject/subject-view";
import type { Item } from "../../core/types";

/** The text and options of a draft's item, as members will see them. */
export default function ItemPreview({ item }: { item: Item }) {
  return <SubjectText subject={{ item, amendment: null }} />;
}
