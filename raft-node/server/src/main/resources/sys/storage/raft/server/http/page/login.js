
/** The password stays in this page's memory. A browser would keep its own login until it quits. */
function signIn(headers) {
  loginHeaders = headers;
  byId("credentials").hidden = true;
  byId("password").value = "";
  byId("viewer").textContent = "Asking the member …";
  forgetUsage();
  restart();
}

/** Says who the member takes the viewer for. Each report repeats that, because passwords change. */
onReport = ({ viewer, keysHidden }) => {
  const { needsLogin, user, mayCount, refusal } = viewer;
  const text = refusal ?? (user === null ? "You are not signed in, so keys are hidden."
    : `Signed in as ${user}.${keysHidden ? " Keys that this user may not read are hidden." : ""}`);
  if (byId("viewer").textContent !== text) {
    byId("viewer").textContent = text;
    if (refusal) askForLogin();
  }
  byId("viewer").className = refusal ? "bad" : "";
  byId("login").hidden = !needsLogin;
  byId("change-user").textContent = user === null ? "Sign in" : "Change user";
  byId("change-user").hidden = !byId("credentials").hidden;
  byId("sign-out").textContent = user === null ? "Cancel" : "Sign out";
  byId("sign-out").hidden = !loginHeaders.Authorization;
  allowUsage(mayCount);
};

function askForLogin() {
  byId("credentials").hidden = false;
  byId("change-user").hidden = true;
  byId(byId("user").value ? "password" : "user").focus();
}

byId("change-user").onclick = () => { byId("user").value = ""; askForLogin(); };
byId("sign-out").onclick = () => signIn({});
byId("credentials").onsubmit = event => {
  event.preventDefault();
  const bytes = new TextEncoder().encode(`${byId("user").value.trim()}:${byId("password").value}`);
  signIn({ Authorization: `Basic ${btoa(String.fromCharCode(...bytes))}` });
};
