const figure = document.querySelector("fencelab-timeline");
figure.addEventListener("fencelab-step", ({ detail }) => console.log(detail.step, detail.count, detail.caption));
figure.step = 3;
