// Re-exports `OptionList` as a default export, so that meeting pages can load it lazily.
import "../../chunks/ballot";

export { OptionList as default } from "../../proposal/vote/option-list";
