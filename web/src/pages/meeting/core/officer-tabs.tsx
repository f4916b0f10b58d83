import { useLayoutEffect, useRef } from "preact/hooks";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import type { MeetingPage, OfficerTabGroup } from "./officer-tab-groups";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props {
  id: string;
  stages: readonly OfficerTabGroup[];
  current: MeetingPage;
}

/** The officers' pages, grouped into before, during and after. A wide screen has them beside the page. */
export default function OfficerTabs({ id, stages, current }: Props) {
  const nav = useRef<HTMLElement>(null);
  // On a phone the current one can be out of sight.
  // biome-ignore lint/correctness/useExhaustiveDependencies: another language has other widths, or another direction
  useLayoutEffect(() => {
    const navBox = nav.current?.getBoundingClientRect();
    const tab = nav.current?.querySelector("[aria-current]")?.getBoundingClientRect();
    if (navBox && tab) {
      nav.current?.scrollBy({ left: tab.x + tab.width / 2 - navBox.x - navBox.width / 2, behavior: "instant" });
    }
  }, [language()]);
  return (
    <nav ref={nav} class="tabs work-order" aria-label={meetingText("title")}>
      {stages.map(({ name, tabs }) => (
        <div key={name}>
          <p id={`stage-${name}`}>{text(`stage.${name}`)}</p>
          <ul aria-labelledby={`stage-${name}`}>
            {tabs.map(({ page, waiting }) => (
              <li key={page}>
                <a
                  href={page === "member" ? `/m/${id}` : `/m/${id}/${page}`}
                  aria-current={page === current ? "page" : undefined}
                  title={waiting > 0 ? text("waiting", { number: waiting }) : undefined}
                >
                  {meetingText(`tab.${page}`)}
                  {waiting > 0 && (
                    <span class="count" aria-hidden="true">
                      {formatNumber(waiting)}
                    </span>
                  )}
                </a>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </nav>
  );
}
