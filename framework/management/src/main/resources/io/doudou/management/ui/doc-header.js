// Puts the links to the console's views on the documentation page.

import { patch } from "./dom.js";
import { navigation } from "./header.js";

patch(document.getElementById("views"), navigation("doc", "./"));
