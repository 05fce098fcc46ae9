// Shows the gateway's OpenAPI document. The page shares its origin with users' sessions, so it loads no other document.
"use strict";

// The viewer ignores prefers-color-scheme, and looks for the class dark-mode.
document.documentElement.classList.toggle("dark-mode", matchMedia("(prefers-color-scheme: dark)").matches);

const viewer = document.getElementById("viewer");
window.ui = SwaggerUIBundle({
  url: viewer.dataset.document,
  domNode: viewer,
  deepLinking: true,
  tryItOutEnabled: true,
  filter: true,
  validatorUrl: null,
});
