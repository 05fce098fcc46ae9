// Numbers, durations and times as short text.

const UNITS = [["d", 86400], ["h", 3600], ["min", 60], ["s", 1]];

/** Stands for a figure that is not known. */
export const NONE = "–";

export function number(value) {
  return value === undefined || value === null ? NONE : Number(value).toLocaleString("en");
}

/** "1 node", "2 nodes". */
export function count(value, noun, plural = `${noun}s`) {
  return `${number(value)} ${value === 1 ? noun : plural}`;
}

function short(value) {
  return number(value >= 10 ? Math.round(value) : Number(value.toPrecision(2)));
}

export function rate(perSecond) {
  return perSecond >= 1000 ? `${short(perSecond / 1000)}k/s` : `${short(perSecond)}/s`;
}

export function percent(share) {
  return share > 0 && share < 0.001 ? "<0.1%" : `${short(share * 100)}%`;
}

export function duration(micros) {
  if (micros >= 1e6) return `${short(micros / 1e6)} s`;
  return micros >= 100 || micros === 0 ? `${short(micros / 1000)} ms` : `${Math.round(micros)} µs`;
}

export function bytes(value) {
  if (value >= 2 ** 30) return `${short(value / 2 ** 30)} GB`;
  if (value >= 2 ** 20) return `${short(value / 2 ** 20)} MB`;
  return value >= 1024 ? `${short(value / 1024)} kB` : `${value} B`;
}

/** The two largest units: "2 min 1 s". */
export function period(seconds) {
  const first = UNITS.findIndex(([, size]) => seconds >= size);
  if (first < 0) return "0 s";
  const [[name, size], smaller] = UNITS.slice(first);
  const rest = smaller ? Math.floor((seconds % size) / smaller[1]) : 0;
  return `${Math.floor(seconds / size)} ${name}${rest ? ` ${rest} ${smaller[0]}` : ""}`;
}

/** The reader's local time; with the date unless that is today. */
export function time(micros) {
  const date = new Date(micros / 1000);
  const isToday = date.toDateString() === new Date().toDateString();
  return date.toLocaleString("sv", isToday ? { timeStyle: "medium" } : {});
}

/** An ISO time as local time; other text stays as it is. */
export function isoTime(text) {
  return /^\d{4}-\d\d-\d\dT/.test(text) && Date.parse(text) ? time(Date.parse(text) * 1000) : text;
}

/** Whether one of the texts contains what the reader searches for. */
export function matches(wanted, ...texts) {
  return texts.join("\n").toLowerCase().includes((wanted ?? "").trim().toLowerCase());
}
