import { draw } from "fencelab/draw";

const svg = draw("lock L  lease 10s\n1s A acquire\n", { lang: "en", theme: "dark", width: 960 });
console.log(svg.slice(0, 4)); // <svg
