import { LANGUAGES, language } from "../../words/language";
import { Select } from "./field";

/** One of the languages of the app, as the field `locale`. At first it is that of the page. */
export function LanguageSelect({ label, hint }: { label: string; hint: string }) {
  const own = language();
  const codes = [own, ...Object.keys(LANGUAGES).filter((code) => code !== own)] as (typeof own)[];
  return (
    <Select name="locale" label={label} hint={hint}>
      {codes.map((code) => (
        <option key={code} value={code} lang={code}>
          {LANGUAGES[code]}
        </option>
      ))}
    </Select>
  );
}
