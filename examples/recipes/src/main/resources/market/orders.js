function show(order) {
  const item = document.getElementById(`order-${order.id}`) ?? document.createElement('li');
  item.id = `order-${order.id}`;
  item.textContent = `${order.product}: ${order.status}`;
  document.getElementById('orders').append(item);
}

function say(text) {
  document.getElementById('state').textContent = text;
}

function watch() {
  const orders = new EventSource('order-changes');
  orders.onopen = () => say('live');
  orders.onmessage = event => show(JSON.parse(event.data));
  orders.onerror = () => {
    orders.close();
    say('connecting');
    setTimeout(watch, 500 + Math.random() * 1000);
  };
}

watch();
