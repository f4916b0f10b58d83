import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { introOf } from "../../ballots/candidates";
import Markdown from "../../components/text/markdown";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

/** A text up to this height is never clipped. */
const MAX_UNCLIPPED_HEIGHT_PX = 360;

/** On a phone, a long text is clipped while voting is open, so that the ballot is in view. */
export function ProposalText({ proposal }: { proposal: Schemas["Proposal"] }) {
  const shown = introOf(proposal);
  const box = useRef<HTMLDivElement>(null);
  const [isWhole, setWhole] = useState(proposal.state !== "ACTIVE");
  const [isLong, setLong] = useState(false);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element?.firstElementChild) {
      return;
    }
    const measure = () => setLong(element.scrollHeight > MAX_UNCLIPPED_HEIGHT_PX);
    measure();
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    observer.observe(element.firstElementChild);
    return () => observer.disconnect();
  }, []);
  const unfold = () => {
    setWhole(true);
    box.current?.focus({ preventScroll: true });
  };
  return shown.trim() === "" ? null : (
    <section>
      <h2 class="hidden">{text("text")}</h2>
      <div
        ref={box}
        tabIndex={-1}
        class={isLong && !isWhole ? "proposal-text clipped" : "proposal-text"}
        onKeyUpCapture={() => setWhole(true)}
      >
        <Markdown>{shown}</Markdown>
      </div>
      {isLong && !isWhole && (
        <button type="button" class="link read-more" onClick={unfold}>
          {text("read-more")}
        </button>
      )}
    </section>
  );
}
