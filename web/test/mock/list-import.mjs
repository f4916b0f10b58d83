// The mock's parser for list imports: one person per line, optionally with a weight after a comma.
const ADDRESS = /^[^@\s]+@[^@\s]+\.[^@\s]+$/;

/** The rows of the list in a request. */
export function rowsOf({ body }) {
  const text = typeof body === "string" ? body : Buffer.from(body.file, "base64").toString();
  return text
    .split("\n")
    .map((line, i) => ({ number: i + 1, line, cells: line.split(",") }))
    .map((row) => {
      for (const cell of (body.corrections ?? []).filter((one) => one.row === row.number - 1)) {
        row.cells[cell.column - 1] = cell.text;
      }
      return row;
    })
    .filter(({ line }) => line !== "" && !/^(email|handle|userId)(,|$)/.test(line))
    .map(({ number, line, cells: [person, weight] }) => ({ number, line, person, weight }));
}

export const isAddress = ({ person }) => ADDRESS.test(person);

export const leftOut = ({ number, line, person }, rule, invalid) => ({
  number,
  text: line,
  rule,
  message: rule,
  invalid,
  ...(invalid && { cell: { row: number - 1, column: 1, text: person } }),
});

/** A row that ends in ",left" raises a question, and is left out unless the answer is to use it. */
export function formerMembers(rows, query) {
  const former = rows.filter(({ line }) => line.endsWith(",left"));
  const [use, skip] = ["status-3:USE", "status-3:SKIP"];
  const answer = query.getAll("group").at(-1);
  const answers = [use, skip].map((value) => ({ value, shows: `${former.length}` }));
  const question = { parameter: "group", message: "", cell: "Status: left", answers, suggested: skip, chosen: skip };
  return { skipped: answer === use ? [] : former, questions: answer || former.length === 0 ? [] : [question] };
}

/** A preview with these rows. */
export function previewOf(rows, more) {
  const people = rows.length + (more.change?.unchanged ?? 0);
  const column = (meaning, i) => ({
    number: i + 1,
    header: "",
    caption: "",
    hidden: false,
    meaning,
    example: i === 0 ? (rows[0]?.person ?? "") : "1",
  });
  return {
    format: "CSV",
    sheets: [],
    columns: (more.roles ? ["EMAIL"] : ["HANDLE", "WEIGHT"]).map(column),
    questions: [],
    people: rows.length,
    rows: rows.map(({ line: _, ...row }) => row),
    roles: {},
    weightDecimals: 0,
    ...(rows.some(({ weight }) => weight) && {
      weightSum: `${rows.reduce((sum, { weight = 0 }) => sum + Number(weight), 0)}`,
    }),
    ...more,
    ...(more.change && { change: { peopleBefore: people, peopleAfter: people, ...more.change } }),
  };
}
