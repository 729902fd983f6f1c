// Keeps the badge in the navigation current.
const badge = document.querySelector('#unread');

async function refresh() {
  if (document.hidden) return;
  // Without a session, the response is a redirect to the login.
  const response = await fetch('/unread', { redirect: 'manual' }).catch(() => undefined);
  if (response?.ok) badge.value = (await response.json()) || '';
}

refresh();
setInterval(refresh, 3_000);
