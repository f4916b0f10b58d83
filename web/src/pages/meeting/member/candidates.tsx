// The entry by which a meeting's page loads the list of candidates with its messages.
import "../../chunks/ballot";

export { OptionList as default } from "../../proposal/vote/option-list";
