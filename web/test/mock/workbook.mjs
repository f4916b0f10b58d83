// Writes an Excel workbook as Excel does: packed, with the texts in a file of their own.
import { crc32, deflateRawSync } from "node:zlib";

const encode = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const letters = (column) => String.fromCharCode(65 + column);

/** The workbook with these rows. Rows that are empty are left out of the file, as Excel does. */
export function workbook(rows) {
  const strings = [];
  const cell = (value, row, column) => {
    const place = `r="${letters(column)}${row + 1}"`;
    return /^\d{1,15}$/.test(value)
      ? `<c ${place}><v>${value}</v></c>`
      : `<c ${place} t="s"><v>${strings.push(value) - 1}</v></c>`;
  };
  const sheet = rows
    .map((cells, row) => [row, cells.map((value, column) => (value === "" ? "" : cell(value, row, column))).join("")])
    .filter(([, cells]) => cells !== "")
    .map(([row, cells]) => `<row r="${row + 1}">${cells}</row>`)
    .join("");
  const main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';
  const office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
  const texts = "application/vnd.openxmlformats-officedocument.spreadsheetml.sharedStrings+xml";
  return zip({
    "[Content_Types].xml": `<Types><Override PartName="/xl/sharedStrings.xml" ContentType="${texts}"/></Types>`,
    "xl/workbook.xml": `<workbook ${main} xmlns:r="${office}"><sheets><sheet name="People" sheetId="3" r:id="rId7"/></sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="rId7" Target="worksheets/sheet3.xml"/></Relationships>`,
    "xl/worksheets/sheet3.xml": `<worksheet ${main}><sheetData>${sheet}</sheetData></worksheet>`,
    "xl/sharedStrings.xml": `<sst ${main}>${strings.map((text) => `<si><r><t>${encode(text)}</t></r></si>`).join("")}</sst>`,
  });
}

export function zip(files) {
  const parts = [];
  const contents = [];
  let offset = 0;
  for (const [name, text] of Object.entries(files)) {
    const packed = deflateRawSync(text);
    const common = Buffer.alloc(26);
    common.writeUInt16LE(20, 0);
    common.writeUInt16LE(8, 4);
    common.writeUInt32LE(crc32(text), 10);
    common.writeUInt32LE(packed.length, 14);
    common.writeUInt32LE(Buffer.byteLength(text), 18);
    common.writeUInt16LE(name.length, 22);
    const header = Buffer.concat([Buffer.from("PK\x03\x04"), common, Buffer.from(name), packed]);
    const place = Buffer.alloc(14);
    place.writeUInt32LE(offset, 10);
    contents.push(Buffer.concat([Buffer.from("PK\x01\x02\x14\x00"), common, place, Buffer.from(name)]));
    parts.push(header);
    offset += header.length;
  }
  const table = Buffer.concat(contents);
  const end = Buffer.alloc(22);
  end.write("PK\x05\x06");
  end.writeUInt16LE(parts.length, 8);
  end.writeUInt16LE(parts.length, 10);
  end.writeUInt32LE(table.length, 12);
  end.writeUInt32LE(offset, 16);
  return Buffer.concat([...parts, table, end]);
}
