// The token that opens a console without a login. It comes in the fragment of the printed address,
// which reaches no log. A cookie would go to every port of this host.

const NAME = "Doudou-Console-Token";

let current = "";

/** Moves a token from the address to the storage of this origin. */
export function takeToken() {
  const given = /^#token=(\w+)$/.exec(location.hash)?.[1];
  if (given) history.replaceState(null, "", "#/");
  try {
    if (given) localStorage.setItem(NAME, given);
    current = localStorage.getItem(NAME) ?? "";
  } catch {
    // The browser forbids storage, so the token lasts until the page is reloaded.
    current = given ?? current;
  }
}

export function tokenHeaders() {
  return current ? { [NAME]: current } : {};
}
