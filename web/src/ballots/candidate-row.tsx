import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { lazy } from "../components/loading/lazy";
import { Icon } from "../components/picture/icon";
import { Picture } from "../components/picture/picture";
import { messages } from "../i18n/messages";
import type { CandidateProfile } from "./candidates";

const text = messages<typeof import("../i18n/ballot.en.json")>("ballot");

const Markdown = lazy(() => import("../components/text/markdown"), [], null, "at-once");

interface Props {
  name: string;
  /** Shown in place of the name. */
  label?: string;
  profile: CandidateProfile | undefined;
  isWithdrawn?: boolean;
  /** The checkbox, on a ballot. */
  input?: ComponentChildren;
  /** Shown after the name. */
  children?: ComponentChildren;
}

/** One row for an option or a candidate: box, photo, name, and a statement that unfolds. */
export function CandidateRow({ name, label = name, profile, isWithdrawn, input, children }: Props) {
  const [isOpen, setOpen] = useState(false);
  const Head = input ? "label" : "div";
  return (
    <div class="choice candidate still">
      <Head class="candidate-head">
        {input}
        {profile?.photo && (
          <span class="candidate-photo">
            <Picture of={profile.photo} alt="" sizes="3rem" />
          </span>
        )}
        <span class="option-text">
          <span dir="auto">{label}</span>
          {children}
          {isWithdrawn && <span class="small">{text("withdrawn")}</span>}
        </span>
      </Head>
      {profile?.statement && (
        <button
          type="button"
          class="link"
          aria-label={text("statement.of", { name })}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {text("statement")}
          <Icon name="chevron" />
        </button>
      )}
      {isOpen && (
        <div class="statement">
          <Markdown>{profile?.statement ?? ""}</Markdown>
        </div>
      )}
    </div>
  );
}
