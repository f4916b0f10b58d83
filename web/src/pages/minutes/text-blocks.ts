// The Markdown of a proposal as blocks of plain text. Pictures and files are named, not shown.
import { lexer, type MarkedToken, type Token } from "marked";
import type { Schemas } from "../../api/types";
import { decodeEntities } from "../../components/text/markdown";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

/** A block has at most 2,000 UTF-16 units, so a long paragraph is split: at a space, if it has one. */
const PART = /\S.{0,998}(?=\s|$)|\S{1,999}/gu;

export function textBlocks(markdown: string): Schemas["PdfBlock"][] {
  return (plain(lexer(markdown, { gfm: true }), "\n").match(PART) ?? []).map((part) => ({
    type: "PARAGRAPH",
    text: part.trimEnd(),
  }));
}

function plain(tokens: readonly Token[], separator = ""): string {
  return tokens.map((token) => plainToken(token as MarkedToken)).join(separator);
}

function plainToken(token: MarkedToken): string {
  switch (token.type) {
    case "text":
      return token.tokens ? plain(token.tokens) : decodeEntities(token.text).replace(/\n/g, " ");
    case "heading":
    case "paragraph":
    case "strong":
    case "em":
      return plain(token.tokens);
    case "del":
      return text("text.struck", { text: plain(token.tokens) });
    case "image":
      return text("text.picture", { text: decodeEntities(token.text) });
    case "link":
      return plain(token.tokens) + (/^https?:/.test(token.href) && token.href !== token.text ? ` (${token.href})` : "");
    case "blockquote":
      return plain(token.tokens, "\n");
    case "list":
      return token.items
        .map(({ tokens }, i) => `${token.ordered ? `${Number(token.start) + i}.` : "•"} ${plain(tokens, "\n")}`)
        .join("\n");
    case "table":
      return [token.header, ...token.rows].map((row) => row.map(({ tokens }) => plain(tokens)).join(" | ")).join("\n");
    case "checkbox":
      return token.checked ? "☑ " : "☐ ";
    default:
      return "text" in token ? token.text : "\n";
  }
}
